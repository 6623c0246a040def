package io.matriarch.harness.tls;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Loads {@link BouncyCastleSigner} and its library apart from the class path. Netty uses Bouncy Castle if it finds it there, and the
 * product's jar prevents that, so servers in a test's JVM would otherwise run other code than the product.
 */
final class SignerLoader extends URLClassLoader {
    static final Signer SIGNER = load();

    private static final String IMPLEMENTATION = "io.matriarch.harness.tls.BouncyCastleSigner";

    /** The paths of the library's jars, which this module's build writes. */
    private static final String JARS = "bouncycastle.classpath";

    private SignerLoader() {
        super(
                new URL[] {Signer.class.getProtectionDomain().getCodeSource().getLocation()},
                Signer.class.getClassLoader());
    }

    private static Signer load() {
        try (InputStream jars = requireNonNull(
                Signer.class.getResourceAsStream(JARS), JARS + " is missing: build tooling/harness with Maven")) {
            SignerLoader loader = new SignerLoader();
            for (String jar : new String(jars.readAllBytes(), StandardCharsets.UTF_8).split(File.pathSeparator, -1)) {
                loader.addURL(Path.of(jar).toUri().toURL());
            }
            return loader.loadClass(IMPLEMENTATION)
                    .asSubclass(Signer.class)
                    .getConstructor()
                    .newInstance();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load " + IMPLEMENTATION, e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(IMPLEMENTATION) && !name.startsWith("org.bouncycastle.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }
}

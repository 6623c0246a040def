package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeySpellingTest {
    @TempDir
    Path dir;

    /** Opening another library would slow down every start. */
    @Test
    void onlyAMistakeLoadsTheEditDistance() throws Exception {
        assertThat(loadsEditDistance("ssl.keyStore.password=a\nflushDelay=5\njaasLoginRenew=1\nserver.1=127.0.0.1:1:2"))
                .isFalse();
        assertThat(loadsEditDistance("tickTme=5")).isTrue();
    }

    private boolean loadsEditDistance(String lines) throws Exception {
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\nclientPort=0\n" + lines);
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), "Client { a.B required; };");
        Map<String, String> options = Map.of(
                "matriarch.home",
                "/opt",
                "zookeeper.log.dir",
                "/log",
                "zookeeper.jmx.log4j.disable",
                "true",
                "jute.maxbuffer",
                "4096",
                "java.vm.name",
                "a",
                JaasFile.OPTION,
                jaas.toString());
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        List<String> loaded = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                    @Override
                    protected Class<?> findClass(String name) throws ClassNotFoundException {
                        loaded.add(name);
                        return super.findClass(name);
                    }
                }) {
            loader.loadClass(ConfigCheck.class.getName())
                    .getMethod("of", Path.class, Map.class, Map.class)
                    .invoke(null, file, options, Map.of());
        }
        return loaded.stream().anyMatch(name -> name.startsWith("org.apache.commons.text."));
    }
}

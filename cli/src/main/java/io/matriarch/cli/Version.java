package io.matriarch.cli;

import io.matriarch.server.internal.BuildInfo;
import picocli.CommandLine.IVersionProvider;

/** Describes the build and the JVM on one line. The commit comes last, because scripts read the other words by position. */
final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {line()};
    }

    static String line() {
        BuildInfo build = BuildInfo.CURRENT;
        // Runtime.version() gives the same text, but links lambdas for it.
        String java = System.getProperty("java.runtime.version");
        return "Matriarch " + build.version() + " on Java " + java + " (" + build.commitText() + ")";
    }
}

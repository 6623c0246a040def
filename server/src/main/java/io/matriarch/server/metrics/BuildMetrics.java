package io.matriarch.server.metrics;

import io.matriarch.server.internal.BuildInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Declares the gauge whose labels identify the build. */
final class BuildMetrics {
    static final String INFO = "matriarch_build_info";

    private BuildMetrics() {}

    static Family info(BuildInfo build) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("version", build.version());
        labels.put("commit", Objects.toString(build.commit(), BuildInfo.UNKNOWN));
        labels.put("commit_date", Objects.toString(build.commitDate(), BuildInfo.UNKNOWN));
        labels.put("modified", Boolean.toString(build.isModified()));
        return new Family(
                INFO,
                Family.Type.GAUGE,
                "always 1; the labels identify this server's build",
                List.of(new Family.Sample(labels, new Family.Amount(1))));
    }
}

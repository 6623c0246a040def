package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.sidecar.SidecarCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Settings of {@code matriarch elect} that can never work are refused at once, with what is allowed. */
@Timeout(60)
@VerifyTier
class ElectCommandTest {
    private final StringWriter said = new StringWriter();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--session-timeout=0s     | must be 1s or more",
                "--session-timeout=-5s    | is not a duration",
                "--session-timeout=720h   | must be 100 ms to 6 days",
                "--metrics=nowhere        | expected [HOST]:PORT",
                "--stop-signal=KILL       | expected one of",
                "--lost-exit-code=256     | expected 0 to 255",
                "--skip-exit-code=1       | requires --no-wait",
                "--cron=61 * * * *        | 61",
                "--missed-runs=ALL        | requires --cron",
                "--cron=@daily;--once     | --once cannot be combined with --cron",
                "--cron=@daily;--time-zone=Mars | Europe/Berlin",
                "--no-wait;--again        | --again cannot be combined with --no-wait",
                "--health-timeout=0s      | --health-timeout",
                "--priority=10000         | priority must be 0 to 9999",
                "--embedded-server        | --embedded-server cannot be combined with",
                "--path=race              | --path",
                "--path=/                 | the path cannot be /",
                "--servers=zk1:port       | host:port,host:port",
                "--http=:99999            | expected [HOST]:PORT",
            })
    void settingThatCannotWork_isRefusedWithTheLimit(String setting, String limit) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            List<String> line = new ArrayList<>(List.of(setting.split(";")));
            if (!setting.startsWith("--servers")) {
                line.add("--servers=127.0.0.1:" + silent.getLocalPort());
            }
            if (!setting.startsWith("--path")) {
                line.add("--path=/race");
            }
            line.addAll(List.of("--", "true"));
            assertThat(execute(new ElectCommand(), line.toArray(String[]::new))).isEqualTo(2);
        }
        assertThat(problem()).contains(limit);
    }

    @Test
    void withoutAPathOrServers_namesWhatToAdd() {
        assertThat(execute(new ElectCommand(), "--context=none", "--", "true")).isEqualTo(2);
        assertThat(problem()).contains("--path /candidates", "--servers", "--context", "--embedded-server");
    }

    @Test
    void sidecarWithoutServers_namesWhatToAdd() {
        assertThat(execute(new SidecarCommand(), "--context=none", "--session-timeout=0s"))
                .isEqualTo(2);
        assertThat(problem()).contains("--servers 127.0.0.1:2181", "--context");
    }

    /** The server never responds, so only a check before the election can end the command. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "                                    | rwx | --quiet       | program",
                "'#!/bin/sh'                         | rw- | --again       | program",
                "'#!/no/such/shell -e'               | rwx | --cron=@daily | /no/such/shell",
                "'#! /usr/bin/env no-such-language'  | rwx | --cron=@daily | no-such-language",
            })
    void commandThatCannotBeStarted_isRefusedBeforeTheElection(
            String text, String mode, String option, String culprit, @TempDir Path directory) throws IOException {
        Path program = directory.resolve("program");
        if (text != null) {
            Files.writeString(program, text + "\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString(mode + "------"));
        }
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String servers = "--servers=127.0.0.1:" + silent.getLocalPort();
            assertThat(execute(new ElectCommand(), servers, "--path=/race", option, "--", program.toString()))
                    .isEqualTo(127);
        }
        assertThat(problem()).contains("cannot start", culprit);
    }

    private int execute(Object command, String... arguments) {
        return new CommandLine(command).setErr(new PrintWriter(said)).execute(arguments);
    }

    /** The messages without the usage text, which names every option. */
    private String problem() {
        return said.toString().replaceFirst("(?s)Usage:.*", "");
    }
}

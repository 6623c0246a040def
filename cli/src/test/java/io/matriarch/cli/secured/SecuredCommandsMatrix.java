package io.matriarch.cli.secured;

import static io.matriarch.cli.secured.SecuredEnsemble.DATA;
import static io.matriarch.cli.secured.SecuredEnsemble.ZNODE;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.context.Context;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.wire.text.Hex;
import java.io.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs every command and route against secured ensembles. {@link SecuredRunbooksMatrix} adds the runbooks. */
class SecuredCommandsMatrix extends SecuredFixture {
    @Override
    String settings() {
        return "4lw.commands.whitelist=srvr,mntr,ruok,isro,conf,jrnl,peer,busy,cons,dump";
    }

    @ParameterizedTest(name = "{0}")
    @Covers("command {0}")
    @CsvSource(delimiter = '|', textBlock = """
            ensemble top          | --sort watches | /app/hidden-name
            ensemble verify       | --full         | equal at zxid
            explain               | --last 1       | poch
            """)
    void report(String command, String options, String fact) throws Exception {
        try (RawClient client = owner.connect()) {
            client.exists(ZNODE, true);
            assertThat(admin.run(command + " --timeout 60s " + options)).contains(fact);
        }
    }

    @Test
    @Covers({"command status", "command ensemble status", "command ensemble safe-to-stop"})
    void status() throws Exception {
        // The exit code is not checked, because a slow or full disk of the test machine causes a warning.
        assertThat(admin.attempt("ensemble status --timeout 60s").output()).contains("3 of 3 voters serving");
        assertThat(admin.attempt("status --timeout 60s").output()).contains("3 of 3 voters serving");
        assertThat(admin.run("ensemble safe-to-stop --timeout 60s", ensemble.follower()))
                .contains("2 of 3 voters");
    }

    @Test
    @Covers("command ensemble transfer-leader")
    @Order(LAST)
    void transferLeader() throws Exception {
        int next = ensemble.follower();
        admin.run("ensemble transfer-leader --timeout 60s --to", next);
        assertThat(ensemble.leader()).isEqualTo(next);
    }

    @Test
    @Covers({
        "command context add",
        "command context use",
        "command context list",
        "command context show",
        "command context remove"
    })
    void storedContext() throws Exception {
        assertThat(ensemble.terminal.paste("""
                export XDG_CONFIG_HOME="$PWD/stored"
                matriarch context add production owner.properties
                matriarch context use production
                cd /
                matriarch shell get /app
                matriarch context list | grep -q production
                matriarch context show
                matriarch context remove production
                if grep -rq production "$XDG_CONFIG_HOME"; then exit 1; fi
                """))
                .contains(DATA, ensemble.address(3))
                .doesNotContain("owner-password");
    }

    @ParameterizedTest(name = "{0}")
    @Covers({"command shell", "verb {0}"})
    @CsvSource(delimiter = '|', textBlock = """
            ls                   | ls $P                                                        | hidden-name
            ls2                  | ls2 $P                                                       | numChildren = 1
            get                  | get $P                                                       | hidden-data
            stat                 | stat $P                                                      | dataLength = 11
            getAllChildrenNumber | getAllChildrenNumber $P                                      | 1
            du                   | du $P                                                        | hidden-name
            getEphemerals        | create -e $P/e; getEphemerals $P                             | [$P/e]
            create               | create $P/new; getAcl $P/new                                 | $ID
            set                  | set $P changed; get $P                                       | changed
            delete               | delete $P/hidden-name; stat $P                               | numChildren = 0
            deleteall            | deleteall $P; create $P again; get $P                        | again
            export               | export $P "$FILE"                                            | 2 znodes
            import               | export $P "$FILE"; import "$FILE" $P/b; get $P/b/hidden-name | hidden-data
            sync                 | sync $P                                                      | OK
            getAcl               | getAcl $P                                                    | $ID
            setAcl               | setAcl $P auth::ra; getAcl $P                                | : ra
            addauth              | addauth digest second:password; whoami                       | second
            whoami               | whoami                                                       | $ID
            addWatch             | addWatch $P; set $P x; sync $P                               | NodeDataChanged
            removewatches        | get -w $P; removewatches -d $P; sync $P                      | DataWatchRemoved
            setquota             | setquota -n 7 $P; listquota $P                               | count=7
            listquota            | setquota -b 99 $P; listquota $P                              | bytes=22
            delquota             | setquota -n 7 $P; delquota $P; setquota -b 9 $P; listquota $P | count=-1
            config               | config                                                       | server.3=localhost
            connect              | connect; get $P                                              | hidden-data
            close                | create -e $P/e; close; connect; stat $P                      | numChildren = 1
            redo                 | create -s $P/n; redo 0; stat $P                              | numChildren = 3
            """)
    void shell(String verb, String lines, String fact) throws Exception {
        assertThat(lines).contains(verb);
        String path = newSubtree();
        String script = lines.replace("; ", "\n")
                .replace("$P", path)
                .replace("$FILE", newPath().toString());
        ProcessResult result = ensemble.terminal
                .run(owner.context(), script, "shell --wait 60s")
                .checked();
        assertThat(result.output())
                .contains(
                        fact.replace("$P", path).replace("$ID", mode.id("owner").getId()));
    }

    @Test
    @Covers({"command backup", "command history", "command restore"})
    void deletionIsUndoneByThePrintedCommand() throws Exception {
        String path = newSubtree();
        Path backup = newPath();
        admin.run("backup --to", backup);
        owner.run("shell deleteall", path);
        admin.run("backup --to", backup);
        admin.run("backup --verify", backup);

        // Only the admin ports know the user.
        String history = admin.runOverHttp("history --summary --from", backup, path);
        assertThat(history).contains(mode.id("owner").getId()).doesNotContain("super-password");
        ensemble.terminal.paste(Terminal.printed(history, "matriarch restore") + " --yes");

        assertThat(owner.run("shell get", path + "/hidden-name")).contains(DATA);
        assertThat(stranger.attempt("shell get", path).errors()).contains("permission");
    }

    @Test
    void sessionIsExplained() throws Exception {
        try (RawClient client = owner.connect()) {
            client.create("/app/explained", null, ensemble.ownerAcl(), CreateMode.EPHEMERAL);
            String id = Hex.of(client.getSessionId());
            assertThat(admin.runOverHttp("explain --session", id))
                    .contains("is alive", "/app/explained", mode.id("owner").getId());
            assertThat(stranger.attempt("explain --session", id).output()).doesNotContain("/app/explained");
        }
    }

    @Test
    void optionsWorkInPlaceOfAContext() throws Exception {
        Path onlyQuorum = Files.write(
                newPath(),
                Files.readAllLines(admin.context()).stream()
                        .filter(line -> line.matches("(?i).*(quorum|krb5).*"))
                        .toList());
        String option = mode.hasTls() ? "--client-configuration" : "--auth";
        String value = mode.hasTls()
                ? clientConfiguration(admin).toString()
                : "digest:" + ensemble.directory.resolve("super.auth");
        String servers = " --servers " + ensemble.addresses();
        Path backup = newPath();
        String path = newSubtree();
        ensemble.terminal
                .run(onlyQuorum, "", "backup" + servers, option, value, "--to", backup)
                .checked();
        ensemble.terminal
                .run(onlyQuorum, "", "shell --servers " + ensemble.address(1), option, value, "deleteall", path)
                .checked();
        ensemble.terminal
                .run(onlyQuorum, "", "backup" + servers, option, value, "--to", backup)
                .checked();

        ProcessResult history = ensemble.terminal.run(
                onlyQuorum,
                "",
                "history " + path + servers,
                option,
                value,
                "--from",
                backup,
                "--clients-from",
                ensemble.adminUrl(1));
        assertThat(history.checked().output())
                .contains(mode.hasTls() ? "CN=admin" : "digest:super", option, value)
                .doesNotContain("super-password");
    }

    @Test
    @Covers("command server")
    void serverCheck() throws Exception {

        assertThat(ensemble.terminal.onServer(1, "matriarch server --check --full \"$CFG\" --servers \"$SERVERS\""))
                .contains("would start")
                .containsPattern("connections.*: [1-9]");
    }

    @Test
    @Covers({
        "command elect",
        "command leader",
        "command leader step-down",
        "endpoint /leader",
        "console POST /leader/step-down"
    })
    void election() throws Exception {
        String path = newSubtree() + "/election";
        String elect = "elect --session-timeout 10m --path " + path + " --data ";
        String http = "127.0.0.1:" + ensemble.port("elect");
        try (Terminal.Daemon first = owner.start(elect + "first -- sh -c", "echo started; exec sleep 600")
                        .awaitText("(?m)^started$");
                Terminal.Daemon second = owner.start(elect + "second --http", http)) {
            String api = separateConsole();
            awaitCandidates(path, 2);
            assertThat(owner.run("leader --path", path)).contains("first");
            owner.run("leader step-down --path", path);
            assertThat(owner.run("leader --path", path).lines().findFirst().orElseThrow())
                    .contains("second");
            awaitCandidates(path, 2);
            owner.send("POST", api + "/leader/step-down?path=" + path, "").ok();
            first.awaitText("(?ms)^started$.*^started$");
            awaitCandidates(path, 2);

            // Only the last will can end the session before its timeout.
            first.process().kill();
            await().until(() -> owner.get("http://" + http + "/leader").status() == 200);
            // A clean stop would wait for the lease that the response has promised.
            second.process().close();
        }
    }

    @Test
    void jobOfOneApplication_obeysOnlyTheAdministrator_andLeavesALastWill() throws Exception {
        String path = "/app/parent/job";
        String month =
                Integer.toString(LocalDate.now(ZoneOffset.UTC).plusMonths(6).getMonthValue());
        Path context = Files.copy(owner.context(), newPath());
        Object[] arguments = {
            "--context", context, "--cron", "0 0 1 " + month + " *", "--", "printenv", "MATRIARCH_CONTEXT"
        };
        String elect = "elect --acl auth::cdrwa --session-timeout 10m --path " + path;
        try (RawClient client = owner.connect();
                Terminal.Daemon first = owner.start(elect, arguments);
                Terminal.Daemon second = owner.start(elect, arguments)) {
            awaitSessions(client, "/app/parent", 2);
            for (String request : List.of("pause", "resume", "run", "step-down")) {
                assertThat(stranger.attempt("leader " + request, "--path", path).exitCode())
                        .isNotZero();
                admin.run("leader " + request, "--path", path);
            }
            await().until(() -> (first.process().output() + second.process().output()).contains(context.toString()));
            awaitSessions(client, "/app/parent", 2);
            for (String znode : ZKUtil.listSubTreeBFS(client, "/app/parent")) {
                assertThat(client.getACL(znode, null))
                        .as(znode)
                        .containsExactly(new ACL(ZooDefs.Perms.ALL, mode.id("owner")));
            }
            first.process().kill();
            awaitSessions(client, "/app/parent", 1);
        }
    }

    /** Waits until this many sessions have ephemeral znodes below {@code root}. */
    private static void awaitSessions(RawClient client, String root, int count) {
        await().atMost(SecuredEnsemble.BOUND).ignoreExceptions().untilAsserted(() -> {
            Set<Long> owners = new HashSet<>();
            for (String znode : ZKUtil.listSubTreeBFS(client, root)) {
                owners.add(client.exists(znode, false).getEphemeralOwner());
            }
            owners.remove(0L);
            assertThat(owners).hasSize(count);
        });
    }

    @Test
    void ownWitness() throws Exception {
        killApplication(newPath());
    }

    /** Kills a candidate, and waits for its last will. Without a service at the socket, the candidate starts its own witness. */
    private void killApplication(Path socket) throws Exception {
        String path = newSubtree() + "/election";
        try (ChildProcess candidate = ProcessCommand.java(Application.class, "-Dmatriarch.witness=" + socket)
                .arguments(owner.context().toString(), path)
                .start()) {
            candidate.awaitLine("will left");
            awaitCandidates(path, 1);
            candidate.kill();
            awaitCandidates(path, 0);
        }
    }

    private void awaitCandidates(String path, int count) throws Exception {
        try (RawClient client = owner.connect()) {
            await().atMost(SecuredEnsemble.BOUND)
                    .ignoreException(KeeperException.NoNodeException.class)
                    .until(() -> client.getChildren(path, false), names -> names.size() == count);
        }
    }

    @Test
    @Covers({
        "command leader run",
        "command leader pause",
        "command leader resume",
        "console POST /leader/run",
        "console POST /leader/pause",
        "console POST /leader/resume",
        "console GET /leader",
        "console GET /candidates"
    })
    void job() throws Exception {
        try (Terminal.Daemon job = startJob()) {
            owner.run("leader pause --path", JOB);
            assertThat(owner.run("leader --path", JOB)).containsIgnoringCase("paused");
            owner.run("leader resume --path", JOB);
            assertThat(owner.run("leader --path", JOB)).doesNotContainIgnoringCase("paused");
            owner.run("leader run --path", JOB);
            int runs = 1;
            job.awaitText("job ran");
            for (Console console : consoles()) {
                assertThat(console.send("GET", "/leader?path=" + JOB_ELECTION, "")
                                .ok())
                        .contains(Long.toString(job.process().pid()));
                assertThat(console.send("GET", "/candidates?path=" + JOB, "").ok())
                        .contains("\"runs\"");
                for (String request : List.of("pause", "resume", "run")) {
                    assertThat(console.send("POST", "/leader/" + request + "?path=" + JOB, "")
                                    .ok())
                            .contains("done");
                }
                job.awaitText("(job ran\n){" + ++runs + "}");
            }
        }
    }

    @Test
    @Covers({
        "command sidecar",
        "sidecar /election",
        "sidecar /lock",
        "endpoint /livez",
        "endpoint /readyz",
        "endpoint /metrics"
    })
    void sidecar() throws Exception {
        String path = newSubtree();
        String address = "127.0.0.1:" + ensemble.port("sidecar");
        String metrics = "127.0.0.1:" + ensemble.port("metrics");
        try (Terminal.Daemon sidecar = owner.start("sidecar --listen", address, "--metrics", metrics)) {
            sidecar.awaitText("listening");
            for (String route : List.of("/election", "/lock")) {
                assertThat(readUntil(owner.lines("http://" + address + route + "?path=" + path + route), "\"leading\""))
                        .contains("fencingToken");
            }
            owner.get("http://" + metrics + "/livez").ok();
            await().until(() -> owner.get("http://" + metrics + "/readyz").status() == 200);
            assertThat(owner.get("http://" + metrics + "/metrics").ok()).contains("matriarch_");
        }
    }

    @Test
    @Covers("command witness")
    void witness() throws Exception {
        Path socket = newPath();
        try (Terminal.Daemon witness = owner.start("witness --socket", socket).awaitText("listening")) {
            killApplication(socket);
            witness.awaitText(": closed");
        }
    }

    @ParameterizedTest(name = "{0}")
    @Covers("admin {0}")
    @CsvSource(delimiter = '|', textBlock = """
            /livez                                   | alive
            /readyz                                  | ready
            /leader                                  | leads
            /stopping                                | no
            /metrics                                 | znode_count
            /console/                                | <html
            /commands                                | voting_view
            /commands/configuration                  | data_dir
            /commands/connection_stat_reset          | connection_stat_reset
            /commands/connections                    | session_id
            /commands/dirs                           | datadir_size
            /commands/dump                           | /app/ephemeral
            /commands/environment                    | java.version
            /commands/get_trace_mask                 | tracemask
            /commands/hash                           | digests
            /commands/initial_configuration          | reconfigEnabled
            /commands/history_files                  | log.
            /commands/is_read_only                   | false
            /commands/last_snapshot                  | zxid
            /commands/leader                         | leader_id
            /commands/monitor                        | synced_followers
            /commands/observer_connection_stat_reset | observer_connection_stat_reset
            /commands/observers                      | synced_observers
            /commands/ruok                           | ruok
            /commands/server_stats                   | node_count
            /commands/session_history?id=0x1         | absent
            /commands/session_record                 | session_record
            /commands/sessions                       | ephemerals
            /commands/set_trace_mask?traceMask=123   | 123
            /commands/snapshot                       | hidden-data
            /commands/stat_reset                     | stat_reset
            /commands/stats                          | connections
            /commands/system_properties              | java.home
            /commands/version                        | version
            /commands/voting_view                    | participant
            /commands/watch_summary                  | num_total_watches
            /commands/watches                        | hidden-name
            /commands/watches_by_path                | hidden-name
            /commands/zabstate                       | broadcast
            """)
    void adminRoute(String route, String fact) throws Exception {
        int leader = ensemble.leader();
        try (RawClient client = owner.connect(leader)) {
            client.create("/app/ephemeral", null, ensemble.ownerAcl(), CreateMode.EPHEMERAL);
            client.exists(ZNODE, true);
            assertThat(admin.get(ensemble.adminUrl(leader) + route).ok())
                    .contains(fact)
                    .doesNotContainPattern("\"error\" ?: ?\"");
        }
    }

    @Test
    @Covers({"command ensemble sessions", "command ensemble close-session", "admin /commands/close_session"})
    void closeSession() throws Exception {
        String path = newSubtree() + "/leaked";
        try (RawClient client = owner.connect()) {
            client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            String session = "0x" + Long.toHexString(client.getSessionId());
            assertThat(admin.runOverHttp("ensemble sessions --timeout 60s --limit 1000"))
                    .contains(session, "The ensemble has");
            assertThat(admin.runOverHttp("ensemble close-session --timeout 60s", session))
                    .contains("Closed session " + session, "1 ephemeral znode");
            assertThat(ensemble.read(path)).isNull();
        }
    }

    @Test
    @Covers("admin /commands/shed_connections")
    @Order(LAST)
    void shedConnections() throws Exception {
        int leader = ensemble.leader();
        try (RawClient client = owner.connect(leader)) {
            client.sync(ZNODE);
            String url = ensemble.adminUrl(leader) + "/commands/shed_connections";
            assertThat(admin.send("POST", url, "{\"percentage\":100}").ok())
                    .containsPattern("\"connections_shed\" : [1-9]");
        }
    }

    @Test
    @Covers("admin /commands/restore")
    @Order(LAST)
    void databaseRestore() throws Exception {
        Path backup = newPath();
        admin.run("backup --to", backup);
        String later = newSubtree();
        admin.runOverHttp("restore --at latest --no-wait --yes --from", backup, "--save-dir", ensemble.directory);
        ensemble.awaitServing();
        assertThat(ensemble.read(later)).isNull();
        assertThat(ensemble.read(ZNODE)).isEqualTo(DATA);
    }

    @ParameterizedTest(name = "{0}")
    @Covers({"command console", "console GET {0}"})
    @CsvSource(delimiter = '|', textBlock = """
            /overview                    | "voters":3
            /members                     | localhost
            /elections                   | epoch
            /load?sort=watches           | hidden-name
            /sessions                    | hidden-name/ephemeral
            /znode?path=/app/hidden-name | hidden-data
            /znodes?path=/app            | hidden-name
            """)
    void consoleRead(String route, String fact) throws Exception {
        try (RawClient client = activeOwner()) {
            client.sync(ZNODE);
            for (Console console : consoles()) {
                // The console polls the servers in the background.
                await(console.api()).until(() -> console.send("GET", route, "").ok(), body -> body.contains(fact));
            }
        }
    }

    /** The first leader can have an epoch above 1, if an earlier attempt timed out. */
    @Test
    @Covers("console GET /elections/1")
    void consoleElection() throws Exception {
        for (Console console : consoles()) {
            String id = await(console.api())
                    .until(
                            () -> console.send("GET", "/elections", "").ok(),
                            body -> body.matches("(?s).*\"id\":\"\\d+\".*"))
                    .replaceAll("(?s).*\"id\":\"(\\d+)\".*", "$1");
            assertThat(console.send("GET", "/elections/" + id, "").ok()).contains("\"epoch\":" + id);
        }
    }

    /** Over HTTPS, the user sends no password that could be checked. */
    @Test
    @Covers("console GET /identity")
    void consolePasswordCheck() throws Exception {
        for (Console console : consoles()) {
            Caller.Reply reply = console.send("GET", "/identity?path=" + ZNODE, "");
            if (console.api().startsWith("https:")) {
                assertThat(reply.status()).isEqualTo(400);
            } else {
                assertThat(reply.ok()).containsPattern("\"outcome\":\"(done|unknown)\"");
            }
        }
    }

    @Test
    @Covers({
        "console POST /znode",
        "console PUT /znode",
        "console DELETE /znode",
        "console PUT /acl",
        "console POST /multi",
        "console GET /events"
    })
    void consoleWrites() throws Exception {
        for (Console console : consoles()) {
            String parent = newSubtree();
            String path = parent + "/new";
            Stream<String> events = console.user().lines(console.api() + "/events?path=" + parent);
            console.send("POST", "/znode?path=" + path, "created").ok();
            assertThat(ensemble.read(path)).isEqualTo("created");
            readUntil(events, path);
            console.send("PUT", "/znode?version=0&path=" + path, "changed").ok();
            assertThat(ensemble.read(path)).isEqualTo("changed");
            console.send(
                            "PUT",
                            "/acl?version=0&path=" + path,
                            "[{\"scheme\":\"ip\",\"id\":\"127.0.0.1\",\"perms\":\"r\"}]")
                    .ok();
            assertThat(owner.run("shell getAcl", path)).contains("127.0.0.1");
            console.send("DELETE", "/znode?version=1&path=" + path, "").ok();
            console.send("POST", "/multi", "[{\"op\":\"create\",\"path\":\"" + path + "\",\"data\":\"again\"}]")
                    .ok();
            assertThat(ensemble.read(path)).isEqualTo("again");
        }
    }

    @Test
    @Covers({"console GET /history", "console GET /history/data", "console DELETE /sessions"})
    void routesOfOnlyTheBuiltInConsole() throws Exception {
        String path = newSubtree();
        Console console = builtIn();
        try (RawClient client = owner.connect()) {
            String zxid = "0x" + Long.toHexString(client.exists(path, false).getCzxid());
            await().until(() -> console.send("GET", "/history?path=" + path, "").ok(), body -> body.contains(zxid));
            assertThat(console.send("GET", "/history/data?path=" + path + "&zxid=" + zxid, "")
                            .ok())
                    .contains(DATA);

            client.create(path + "/ephemeral", new byte[0], ensemble.ownerAcl(), CreateMode.EPHEMERAL);
            admin.send("DELETE", console.api() + "/sessions?session=0x" + Long.toHexString(client.getSessionId()), "")
                    .ok();
            await().until(() -> ensemble.read(path + "/ephemeral") == null);
        }
    }

    /** A service that uses the library, with a session that outlasts the test. */
    static final class Application {
        private Application() {}

        public static void main(String[] args) throws Exception {
            Context context = Context.read(Path.of(args[0]));
            try (ElectionSession session = context.access()
                    .apply(ElectionSession.builder(context.servers()))
                    .ownWitness()
                    .sessionTimeout(Duration.ofMinutes(10))
                    .start()) {
                session.candidacy(args[1]).start();
                await().until(session::hasLastWill);
                System.out.println("will left");
                new CountDownLatch(1).await();
            }
        }
    }
}

package io.matriarch.sim.world;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Performs the commands of one scenario file, and returns the transcript of each. docs/internals/testing.md lists the commands. */
final class ScenarioRun {
    /** Starts the transcript line of a command that did not have the stated outcome. */
    static final String UNMET = "UNMET: ";

    private static final int FIRST_WRITER = 2001;

    private final ScenarioTranscript transcript = new ScenarioTranscript();
    private final Map<String, SortedMap<String, Bytes>> images = new HashMap<>();
    private ScenarioEnsemble ensemble;
    private ScenarioExpectations expectations;
    private Operator operator;
    private int writers;

    /** Returns the text that is printed below the command. */
    String perform(String command) {
        ScenarioLine line = new ScenarioLine(command);
        String verb = line.word();
        line.require(verb.equals("servers") == (ensemble == null), "'servers' must come first, and only once");
        switch (verb) {
            case "servers" -> begin(line);
            case "start" -> each(line, SimHost::start);
            case "kill" -> each(line, SimHost::stop);
            case "pause" -> pause(ensemble.host(line), line.number());
            case "cut" -> setCut(line, true);
            case "join" -> setCut(line, false);
            case "wipe" -> each(line, host -> wipe(stopped(line, host)));
            case "copy" -> copy(line);
            case "standalone" ->
                each(line, host -> configure(line, host, Configuration.standalone(new ServerId(host.sid()))));
            case "members" -> setMembers(line);
            case "reconfigure" -> expect(reconfigure(line), command);
            case "wait" -> ensemble.runFor(line.number());
            case "settle" -> expect(settle(), command);
            case "write" -> expect(write(line), command);
            case "status" -> transcript.addStatus(ensemble.world.hosts());
            case "expect" -> expect(expectations.isMet(line), command);
            default -> throw line.invalid("there is no such command");
        }
        String rest = line.rest();
        line.require(rest.isEmpty(), "'" + rest + "' was not expected");
        return transcript.takeNew();
    }

    private void begin(ScenarioLine line) {
        ensemble = new ScenarioEnsemble(line, transcript::read);
        expectations = new ScenarioExpectations(ensemble, transcript);
        operator = new Operator(ensemble.world, new RandomSource(ScenarioEnsemble.SEED));
    }

    private void expect(boolean isMet, String command) {
        if (!isMet) {
            transcript.add(UNMET + command);
            transcript.addStatus(ensemble.world.hosts());
        }
    }

    private boolean await(BooleanSupplier condition) {
        return ensemble.runUntil(ScenarioEnsemble.LIMIT_MILLIS, condition);
    }

    // --- processes, network and clients ------------------------------------------------------------------------------

    private void each(ScenarioLine line, Consumer<SimHost> action) {
        for (SimHost host : ensemble.hosts(line)) {
            action.accept(host);
            ensemble.runFor(1);
        }
    }

    /** A server that is down starts paused: its ports accept connections, but it has not voted yet. */
    private static void pause(SimHost host, long millis) {
        if (!host.isUp()) {
            host.start();
        }
        host.server().pause(millis * ScenarioEnsemble.MILLI);
    }

    /** {@code cut 1 2 from 3} blocks both directions. */
    private void setCut(ScenarioLine line, boolean isCut) {
        List<SimHost> lefts = ensemble.hosts(line);
        List<SimHost> rights = ensemble.hosts(line.skip(isCut ? "from" : "with"));
        for (SimHost left : lefts) {
            for (SimHost right : rights) {
                if (isCut) {
                    ensemble.world.topology().block(left.sid(), right.sid());
                    ensemble.world.topology().block(right.sid(), left.sid());
                } else {
                    ensemble.world.topology().unblock(left.sid(), right.sid());
                    ensemble.world.topology().unblock(right.sid(), left.sid());
                }
            }
        }
    }

    private boolean settle() {
        List<SimHost> hosts = ensemble.world.hosts();
        if (!await(() -> hosts.stream().filter(SimHost::isUp).allMatch(World::isServing))) {
            return false;
        }
        ensemble.runFor(500);
        transcript.addStatus(hosts);
        return true;
    }

    /** Named writes must all be acknowledged. Otherwise an expectation about them would check less than it says. */
    private boolean write(ScenarioLine line) {
        SimHost host = ensemble.host(line);
        int count = line.number();
        ScriptedWriter writer = new ScriptedWriter(++writers, count);
        ensemble.world.network().dial(FIRST_WRITER + writers, host.sid(), host.clientPort(), writer);
        boolean isOver = await(writer::isOver);
        transcript.add(writer.acknowledged() + " of " + count + " acknowledged");
        if (line.accept("as")) {
            expectations.nameWrites(line.word(), writer.paths());
            return writer.acknowledged() == count;
        }
        return isOver;
    }

    // --- disks -------------------------------------------------------------------------------------------------------

    private static SimHost stopped(ScenarioLine line, SimHost host) {
        line.require(host.isMatriarch(), "server " + host.sid() + " is a ZooKeeper server");
        line.require(!host.isUp(), "kill server " + host.sid() + " first");
        return host;
    }

    private static SimHost unchecked(ScenarioLine line, SimHost host) {
        line.require(host.hasInherited(), "add 'unchecked' to the 'servers' command");
        return stopped(line, host);
    }

    private static void wipe(SimHost host) {
        host.disk().wipe(HostStorage.DATA_DIRECTORY);
        host.checks().diskLost();
    }

    /** {@code copy 1 to 2 3}. Either side can instead name an image, such as the snapshot of a virtual machine. */
    private void copy(ScenarioLine line) {
        SortedMap<String, Bytes> files = line.hasNumber() ? dataOf(ensemble.host(line)) : images.get(line.word());
        line.require(files != null, "there is no such image");
        if (line.skip("to").hasNumber()) {
            each(line, host -> {
                wipe(unchecked(line, host));
                host.inherit(files);
            });
        } else {
            images.put(line.word(), files);
        }
    }

    private static SortedMap<String, Bytes> dataOf(SimHost host) {
        SortedMap<String, Bytes> files = host.disk().durableImage();
        files.keySet().removeIf(path -> !path.startsWith(HostStorage.DATA_DIRECTORY));
        return files;
    }

    // --- membership --------------------------------------------------------------------------------------------------

    /** {@code members 1 2 3 on 1 2}. */
    private void setMembers(ScenarioLine line) {
        Configuration members = Configuration.parse(String.join("\n", serverLines(line)));
        each(line.skip("on"), host -> configure(line, host, members));
    }

    private static void configure(ScenarioLine line, SimHost host, Configuration members) {
        unchecked(line, host).setStaticMembers(members);
    }

    /** {@code reconfigure 1 2 4 through 2}. Returns whether that server has committed the change. */
    private boolean reconfigure(ScenarioLine line) {
        line.require(ensemble.world.plan().isReconfigurable(), "add 'reconfigEnabled' to the 'servers' command");
        String members = String.join(",", serverLines(line));
        if (!(ensemble.host(line.skip("through")).process() instanceof SimProcess process)) {
            throw line.invalid("the request needs a running Matriarch server");
        }
        long before = process.configuration().version();
        operator.ask(process, new Request.Reconfig(null, null, members, -1));
        return await(() -> process.configuration().version() > before);
    }

    /** Reads {@code 1 2 3 [observers 4 5]}. */
    private List<String> serverLines(ScenarioLine line) {
        List<String> lines = new ArrayList<>();
        ensemble.hosts(line).forEach(host -> lines.add(serverLine(host, "participant")));
        if (line.accept("observers")) {
            ensemble.hosts(line).forEach(host -> lines.add(serverLine(host, "observer")));
        }
        return lines;
    }

    private static String serverLine(SimHost host, String role) {
        return "server." + host.sid() + "=10.0.0." + host.sid() + ":2888:3888:" + role;
    }
}

package io.matriarch.backup.recover;

import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.core.quorum.Member;
import io.matriarch.server.config.CertificateKeys;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Prints the steps from a recovered server back to three servers. In every step, the empty servers are too few to be a quorum, so they
 * cannot start an ensemble of their own.
 */
final class NextSteps {
    private static final int REPLACEMENTS = 2;

    private final RecoveryOutput output;
    private final LocalServer server;
    private final ServerConfig config;
    private final Member own;
    private final RecoverySettings settings;
    private int number;

    NextSteps(RecoveryOutput output, LocalServer server, RecoverySettings settings) {
        this.settings = settings;
        this.output = output;
        this.server = server;
        this.config = server.config();
        this.own = server.asOnlyMember();
    }

    /** Prints the steps. {@code isOnlyMember} says whether zoo.cfg has been rewritten. */
    void print(boolean isOnlyMember) {
        output.paragraph("Next steps:");
        step(
                "Stop the other survivors, and keep the lost servers from starting with their old data. Former members cannot join or"
                        + " overwrite this server, but a majority of them can still serve the old data to"
                        + " clients. Move version-2 out of dataDir"
                        + " and dataLogDir on each before it starts again.");
        if (!isOnlyMember) {
            step("In " + server.zooCfg()
                    + " or its source, replace all server.N, group.N, weight.N and dynamicConfigFile lines with:");
            output.literal("standaloneEnabled=false");
            output.literal(lineOf(own));
            if (server.hasPendingMembers()) {
                step("Delete " + server.zooCfg() + ".dynamic.next.");
            }
        }
        step("Start server " + own.sid() + ". It serves alone, so it has the only copy: take a backup."
                + " To continue an existing one, add --allow-restored."
                + (isOnlyMember ? " If zoo.cfg is generated, first make the same change in its source." : ""));
        // Only 'matriarch init' writes this file.
        if (Files.exists(server.zooCfg().resolveSibling("member-id"))) {
            step("In the directory that 'matriarch init' wrote, add each new host:");
            output.literal("matriarch member add HOST");
            return;
        }
        List<Member> added = replacements();
        step("Prepare " + RecoveryText.servers(added.stream().map(Member::sid).toList())
                + ", each with its myid and no version-2."
                + " Change the addresses below if the new servers have other ones.");
        if (config.isReconfigEnabled()) {
            growByReconfig(added);
        } else {
            growByRestart(added);
        }
        if (!isOnlyMember && server.members().isParticipant(own.sid())) {
            keepMembers();
        }
    }

    private void growByRestart(List<Member> added) {
        step("Put these lines in zoo.cfg on all three servers, in place of the other server.N lines:");
        output.literal(publicLineOf(own));
        added.forEach(member -> output.literal(lineOf(member)));
        step("Start server " + added.get(0).sid() + " only, and restart server " + own.sid()
                + ". Wait until both are serving.");
        step("Start server " + added.get(1).sid() + ".");
    }

    private void growByReconfig(List<Member> added) {
        List<Member> members = new ArrayList<>();
        for (Member member : added) {
            step("Start server " + member.sid()
                    + " with reconfigEnabled=true, no dynamicConfigFile, and these lines in zoo.cfg:");
            output.literal(publicLineOf(own));
            members.forEach(one -> output.literal(lineOf(one)));
            members.add(member);
            SuggestedCommands commands = settings.commands().withServers(clientAddress());
            String user = " Use --auth or --context for a user who may write /zookeeper/config:";
            if (config.get(CertificateKeys.MEMBERS_ONLY)) {
                output.literal(lineOf(member).replace(":participant", ":observer"));
                step("Add it. Until then, server " + own.sid() + " refuses its connections." + user);
                output.literal(commands.line(List.of("member", "add"), lineOf(member)));
            } else {
                output.literal(lineOf(member));
                step("When it is serving, add it." + user);
                output.literal(commands.line(List.of("shell"), "reconfig", "-add", lineOf(member)));
            }
        }
    }

    private void keepMembers() {
        Path data = config.dataDir().resolve("version-2");
        output.paragraph("To keep zoo.cfg unchanged instead, as on Kubernetes: after step 1, copy " + data
                + " into the empty dataDir of every other member, and then start all servers in any order.");
    }

    /** Returns former members, voters first, whose ids and addresses the new servers can take. Invents more if there are too few. */
    private List<Member> replacements() {
        List<Member> added = new ArrayList<>(server.members().members().values().stream()
                .filter(member -> !member.sid().equals(own.sid()))
                .sorted(Comparator.comparing(member -> !member.isParticipant()))
                .limit(REPLACEMENTS)
                .map(LocalServer::asParticipant)
                .toList());
        for (long id = 1; added.size() < REPLACEMENTS; id++) {
            ServerId sid = new ServerId(id);
            if (server.members().member(sid) == null) {
                added.add(Member.parse(sid, "HOST" + id + ":2888:3888" + clientParts(own)));
            }
        }
        return added;
    }

    private static String lineOf(Member member) {
        return "server." + member.sid() + "=" + member.text();
    }

    /** Other servers cannot connect to a wildcard address. */
    private static String publicLineOf(Member member) {
        String line = lineOf(member);
        return member.hasWildcard() ? line.replaceFirst("=(\\[[^]]*]|[^:]*)", "=HOST" + member.sid()) : line;
    }

    private String clientAddress() {
        HostPort secure = config.clientTls().map(ClientTlsSettings::address).orElse(null);
        HostPort client = secure != null && settings.network().access().isSecure()
                ? secure
                : config.clientAddress().orElse(secure);
        if (client == null) {
            return "HOST" + own.sid() + ":PORT";
        }
        String host = own.hasWildcard() ? "localhost" : own.addresses().get(0).host();
        return new HostPort(client.host().equals("0.0.0.0") ? host : client.host(), client.port()).toString();
    }

    private void step(String what) {
        output.line(++number + ". " + what);
    }

    private static String clientParts(Member like) {
        String plain = like.client() == null ? "" : ";2181";
        return like.secureClient() == null ? plain : (plain.isEmpty() ? ";" : plain) + ";2281";
    }
}

package io.matriarch.provision.adopt;

import io.matriarch.provision.adopt.AdoptionStage.Kind;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Selects the stages of a migration that apply to an installation, and assembles their steps. */
public final class MigrationStages {
    /** The title of {@link #laterServer}. */
    public static final String LATER_SERVER = "Step 4, if another server has taken step 3";

    private final Adoption adoption;
    private final ServerConfig config;
    private final MigrationSteps server;
    private final Map<Kind, String> omitted = new EnumMap<>(Kind.class);

    /** Requires a valid configuration. */
    public MigrationStages(Adoption adoption, ServerConfig config) {
        this.adoption = adoption;
        this.config = config;
        this.server = new MigrationSteps(adoption, config);
        if (config.leadership().algorithm().isOverDatagrams()) {
            omitted.put(Kind.SERVE_READS, "it requires electionAlg=3");
            omitted.put(Kind.VOTE, "it requires electionAlg=3");
        } else if (!config.ownEntry().map(MemberConfig::isParticipant).orElse(false)) {
            omitted.put(Kind.VOTE, "this server is an observer");
        } else if (!server.hasQuorumWithout(config.self())) {
            omitted.put(Kind.VOTE, "no leader can be elected without this server");
        }
        if (ObserverLayout.idFor(config).isEmpty()) {
            omitted.put(Kind.SERVE_READS, "no server id is free for an observer");
        }
    }

    /** Returns the reason for each stage that is impossible in this ensemble. */
    public Map<Kind, String> omitted() {
        return config.isStandalone() || adoption.isMoved() ? Map.of() : omitted;
    }

    /** Returns the stages in their order. The last one is always {@link Kind#ALL_SERVERS}. */
    public List<AdoptionStage> stages() {
        List<AdoptionStage> stages = new ArrayList<>();
        if (!config.isStandalone() && !adoption.isMoved()) {
            stages.add(follow());
        }
        if (!config.isStandalone() && !omitted.containsKey(Kind.SERVE_READS)) {
            AdoptionStage reads = new ObserverSteps(adoption, config).stage();
            if (!adoption.isMoved()) {
                stages.add(reads);
            } else if (ObserverLayout.exists(config)) {
                stages.add(new AdoptionStage(Kind.SERVE_READS, List.of(), reads.back()));
            }
        }
        boolean isPast = adoption.isMoved() && config.leadership().standing().stands();
        if (config.isStandalone() || omitted.containsKey(Kind.VOTE) || isPast) {
            stages.add(new AdoptionStage(
                    Kind.ALL_SERVERS,
                    adoption.isMoved() ? new SessionSecretSteps(adoption, config).enable() : server.forward(),
                    server.backward()));
        } else {
            stages.add(vote());
            stages.add(allServers());
        }
        return stages;
    }

    /** Returns the part of step 4 that replaces this server after another has taken step 3; empty if no other can take it. */
    public Optional<AdoptionStage> laterServer() {
        if (config.isStandalone()
                || adoption.isMoved()
                || config.leadership().algorithm().isOverDatagrams()
                || config.members().stream()
                        .noneMatch(other -> other.isParticipant()
                                && !other.sid().equals(config.self())
                                && server.hasQuorumWithout(other.sid()))) {
            return Optional.empty();
        }
        return Optional.of(new AdoptionStage(Kind.ALL_SERVERS, server.replacement(), server.reversal()));
    }

    private AdoptionStage follow() {
        List<AdoptionStep> steps =
                List.of(server.verify("Compare every transaction with ZooKeeper's, and read the report", "--for 3d"));
        return new AdoptionStage(
                Kind.FOLLOW, steps, List.of(new AdoptionStep("Press Ctrl-C. The command changes nothing.", null)));
    }

    private AdoptionStage vote() {
        StandsSetting setting = new StandsSetting(adoption, config);
        List<AdoptionStep> steps = new ArrayList<>();
        if (!adoption.isMoved()) {
            steps.add(new AdoptionStep("Back up this server's version-2 directories.", null));
            steps.addAll(setting.add());
            steps.addAll(server.replacement());
        }
        List<AdoptionStep> back = new ArrayList<>(server.reversal());
        back.addAll(setting.removeAfterRollback());
        return new AdoptionStage(Kind.VOTE, steps, back);
    }

    private AdoptionStage allServers() {
        List<AdoptionStep> steps = new ArrayList<>();
        steps.add(new AdoptionStep(
                "On each other server, the leader last, run adopt and follow its section \"" + LATER_SERVER
                        + "\" (\"steps\" in JSON).",
                null));
        steps.add(new StandsSetting(adoption, config).remove());
        steps.addAll(server.restart());
        steps.add(server.awaitServing());
        steps.add(server.verify("Verify that all servers have the same data", "--full"));
        steps.addAll(new SessionSecretSteps(adoption, config).enable());
        List<AdoptionStep> back = new ArrayList<>(new SessionSecretSteps(adoption, config).disable());
        back.add(new AdoptionStep(
                "On one server at a time, the leader last, follow the rollback that adopt has printed for it.", null));
        return new AdoptionStage(Kind.ALL_SERVERS, steps, back);
    }
}

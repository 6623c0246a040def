package io.matriarch.provision.adopt;

import io.matriarch.provision.adopt.AdoptionStage.Kind;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Selects the stages of a migration that apply to an installation, and assembles their steps. */
public final class MigrationStages {
    private static final int FEWEST_VOTERS = 3;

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
        } else if (config.members().stream().filter(MemberConfig::isParticipant).count() < FEWEST_VOTERS) {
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
                    adoption.isMoved() ? new SessionSecretSteps(adoption, config).enable() : server.migration(),
                    server.rollback()));
        } else {
            stages.add(vote());
            stages.add(allServers());
        }
        return stages;
    }

    private AdoptionStage follow() {
        List<AdoptionStep> steps = new ArrayList<>(server.prerequisites());
        steps.add(server.verify("Compare every transaction with ZooKeeper's, and read the report", "--for 3d"));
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
            steps.add(server.awaitRejoin(""));
        }
        List<AdoptionStep> back = new ArrayList<>(server.reversal());
        back.add(server.awaitRejoin(""));
        back.addAll(setting.removeAfterRollback());
        return new AdoptionStage(Kind.VOTE, steps, back);
    }

    private AdoptionStage allServers() {
        List<AdoptionStep> steps = new ArrayList<>();
        steps.add(new AdoptionStep(
                "On each other server, the leader last, run adopt and replace ZooKeeper as in its step 3, but do not add "
                        + StandsSetting.LINE + ".",
                null));
        steps.add(new StandsSetting(adoption, config).remove());
        steps.addAll(server.restart());
        steps.add(server.awaitRejoin(""));
        steps.add(server.verify("Verify that all servers have the same data", "--full"));
        steps.addAll(new SessionSecretSteps(adoption, config).enable());
        List<AdoptionStep> back = new ArrayList<>(new SessionSecretSteps(adoption, config).disable());
        back.add(new AdoptionStep("On one server at a time, the leader last, roll back as in its step 3.", null));
        return new AdoptionStage(Kind.ALL_SERVERS, steps, back);
    }
}

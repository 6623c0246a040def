package io.matriarch.server.internal.host;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.client.ClientLink;
import io.matriarch.server.election.ElectionTransport;
import io.matriarch.server.history.SessionRecorder;
import io.matriarch.server.internal.log.AuditLog;
import io.matriarch.server.internal.operator.PendingTransfers;
import io.matriarch.server.journal.ElectionJournal;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Link;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.metrics.ReplicationMetrics;
import io.matriarch.server.quorum.QuorumLink;
import io.matriarch.server.quorum.QuorumPort;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Performs the core's effects without blocking. Storage effects are collected until the end of the batch, and messages go to the outbox of
 * their connection. An effect for a closed link is dropped; the core receives a separate event for the close.
 */
final class EffectHandler implements Effect.Handler {
    private static final int SCRATCH_BYTES = 64 * 1024;
    /** The scratch buffer is discarded if a large response has grown it beyond this size. */
    private static final int MAX_SCRATCH_BYTES = 256 * 1024;

    private final LinkTable links;
    private final EventQueue events;
    private final Consumer<Effect.Halt> halt;
    private final Consumer<Effect.StoreConfiguration> members;
    private final Operators operators;
    private final @Nullable Ensemble ensemble;
    private final List<Effect> forStorage = new ArrayList<>();
    private JuteWriter scratch = new JuteWriter(SCRATCH_BYTES);

    /** The pending leadership transfers, the audit log and the session record. */
    record Operators(PendingTransfers transfers, AuditLog audit, SessionRecorder sessions) {}

    /** The components that only an ensemble member has: peer ports, the optional oracle, the journal and replication metrics. */
    record Ensemble(
            QuorumPort quorumPort,
            ElectionTransport election,
            @Nullable OracleFile oracle,
            ElectionJournal journal,
            ReplicationMetrics metrics) {}

    /**
     * Creates the handler.
     *
     * @param members called when the membership changes
     * @param operators receives transfer results and audit records
     * @param ensemble null on a standalone server
     */
    EffectHandler(
            LinkTable links,
            EventQueue events,
            Consumer<Effect.Halt> halt,
            Consumer<Effect.StoreConfiguration> members,
            Operators operators,
            @Nullable Ensemble ensemble) {
        this.links = links;
        this.events = events;
        this.halt = halt;
        this.members = members;
        this.operators = operators;
        this.ensemble = ensemble;
    }

    /** Called before the core processes {@code event}. */
    void before(Now now, Event event) {
        if (ensemble != null) {
            ensemble.metrics().received(now, event);
        }
    }

    /** Returns the storage effects of this batch, in order. The caller clears the list. */
    List<Effect> forStorage() {
        return forStorage;
    }

    // --- clients -----------------------------------------------------------------------------------------------------

    @Override
    public void on(Effect.SendReply effect) {
        if (links.get(effect.link()) instanceof ClientLink client) {
            client.send(effect.reply(), scratch());
        }
    }

    @Override
    public void on(Effect.SendConnectResponse effect) {
        if (links.get(effect.link()) instanceof ClientLink client) {
            client.send(effect.response(), scratch());
        }
    }

    @Override
    public void on(Effect.PauseReads effect) {
        if (links.get(effect.link()) instanceof ClientLink client) {
            client.pause();
        }
    }

    @Override
    public void on(Effect.ResumeReads effect) {
        if (links.get(effect.link()) instanceof ClientLink client) {
            client.resume();
        }
    }

    @Override
    public void on(Effect.AdmitRequest effect) {
        if (links.get(effect.link()) instanceof ClientLink client) {
            client.admit();
        }
    }

    @Override
    public void on(Effect.JudgeProof effect) {
        if (links.get(effect.link()) instanceof ClientLink client) {
            client.judge(effect);
        }
    }

    @Override
    public void on(Effect.CloseLink effect) {
        Link link = links.get(effect.link());
        if (effect.discardsOutput() && link instanceof ClientLink client) {
            client.abort();
        } else if (link != null) {
            link.close(effect.reason());
        }
    }

    // --- peers -------------------------------------------------------------------------------------------------------

    @Override
    public void on(Effect.SendNotification effect) {
        if (ensemble != null) {
            // Journal before sending: clock offsets are estimated on the assumption that a send precedes its receipt.
            ensemble.journal().told(effect.to(), effect.notification());
            ensemble.election().send(effect.to(), effect.notification());
        }
    }

    @Override
    public void on(Effect.SendRepair effect) {
        if (ensemble != null) {
            ensemble.election().send(effect.to(), effect.message());
        }
    }

    @Override
    public void on(Effect.SendDatagram effect) {
        if (ensemble != null) {
            Notification word = ensemble.election().wordOf(effect.body());
            if (word != null) {
                ensemble.journal().told(effect.to(), word);
            }
            ensemble.election().send(effect.to(), effect.body());
        }
    }

    @Override
    public void on(Effect.AnswerDatagram effect) {
        if (ensemble != null) {
            ensemble.election().answer(effect.address(), effect.body());
        }
    }

    @Override
    public void on(Effect.ListenForLearners effect) {
        if (ensemble != null) {
            ensemble.quorumPort().listen();
        }
    }

    @Override
    public void on(Effect.StopListening effect) {
        if (ensemble != null) {
            ensemble.quorumPort().stopListening();
        }
    }

    @Override
    public void on(Effect.ConnectToLeader effect) {
        if (ensemble == null) {
            events.add(new Event.LinkDown(effect.link(), "server " + effect.leader() + " is not a member"));
        } else {
            ensemble.quorumPort().connect(effect.link(), effect.leader());
        }
    }

    @Override
    public void on(Effect.ListenForObservers effect) {
        if (ensemble != null) {
            ensemble.quorumPort().listenForObservers();
        }
    }

    @Override
    public void on(Effect.StopListeningForObservers effect) {
        if (ensemble != null) {
            ensemble.quorumPort().stopListeningForObservers();
        }
    }

    @Override
    public void on(Effect.ConnectToObserverMaster effect) {
        if (ensemble == null) {
            events.add(new Event.LinkDown(effect.link(), "server " + effect.master() + " is not a member"));
        } else {
            ensemble.quorumPort().connectToObserverMaster(effect.link(), effect.master());
        }
    }

    @Override
    public void on(Effect.ProbeHost effect) {
        if (ensemble != null && links.get(effect.link()) instanceof QuorumLink leader) {
            ensemble.quorumPort().askMachine(effect.link(), leader);
        }
    }

    @Override
    public void on(Effect.SendPacket effect) {
        if (links.get(effect.link()) instanceof QuorumLink peer) {
            peer.send(effect.packet(), scratch());
            if (ensemble != null) {
                ensemble.metrics().sent(events.steppedNanos(), effect.packet());
            }
        }
    }

    @Override
    public void on(Effect.AwaitWritable effect) {
        Link link = links.get(effect.link());
        if (link instanceof QuorumLink peer) {
            peer.tellWhenTaken();
        } else if (link instanceof ClientLink client) {
            client.tellWhenTaken();
        }
    }

    @Override
    public void on(Effect.SendSnapshotPiece effect) {
        if (links.get(effect.link()) instanceof QuorumLink peer) {
            peer.send(effect.piece(), scratch());
        }
    }

    // --- storage -----------------------------------------------------------------------------------------------------

    @Override
    public void on(Effect.ToStorage effect) {
        forStorage.add(effect);
        if (effect instanceof Effect.StoreConfiguration configuration) {
            members.accept(configuration);
        } else if (effect instanceof Effect.Append append && ensemble != null) {
            ensemble.metrics().appended(events.steppedNanos(), append.entry().zxid());
        }
    }

    @Override
    public void on(Effect.Audit effect) {
        operators.audit().record(effect.change());
    }

    @Override
    public void on(Effect.RecordWriter effect) {
        operators.sessions().record(effect.writer());
    }

    // --- operator ----------------------------------------------------------------------------------------------------

    @Override
    public void on(Effect.AskOracle effect) {
        if (ensemble == null || ensemble.oracle() == null) {
            events.add(new Event.OracleAnswered(false));
        } else {
            ensemble.oracle().ask(isYes -> events.add(new Event.OracleAnswered(isYes)));
        }
    }

    @Override
    public void on(Effect.TransferAnswered effect) {
        operators.transfers().answered(effect);
    }

    // --- tracing and halting ---------------------------------------------------------------------------------------

    @Override
    public void on(Effect.Trace effect) {
        events.trace(effect.event());
        if (ensemble != null && effect.event() instanceof TraceEvent.RoleChanged changed) {
            ensemble.election().looking(changed.to() == PeerState.LOOKING);
        } else if (ensemble != null && effect.event() instanceof TraceEvent.ElectionStarted) {
            ensemble.quorumPort().watch();
        }
    }

    @Override
    public void on(Effect.Halt effect) {
        halt.accept(effect);
    }

    private JuteWriter scratch() {
        if (scratch.array().length > MAX_SCRATCH_BYTES) {
            scratch = new JuteWriter(SCRATCH_BYTES);
        }
        return scratch;
    }
}

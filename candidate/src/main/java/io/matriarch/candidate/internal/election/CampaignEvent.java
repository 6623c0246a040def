package io.matriarch.candidate.internal.election;

import java.util.List;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/** An input to a {@link Campaign}. */
sealed interface CampaignEvent {
    /** Dispatches to the handler's method for this type. */
    void dispatchTo(Handler handler);

    /** A reply, with the generation number of its request. It is ignored once a later request has been sent. */
    sealed interface Reply extends CampaignEvent {
        int generation();
    }

    /** The session is connected. {@code timeoutMillis} is the session timeout that the server granted. */
    record Connected(long sessionId, int timeoutMillis) implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    record Disconnected() implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    record SessionExpired() implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    record ParentCreated(int generation, Code code) implements Reply {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The result of a create. {@code ephemeralOwner} and {@code czxid} are 0 unless a {@link CampaignEffect.CreateAndList} succeeded. */
    record NodeCreated(int generation, Code code, @Nullable String path, long ephemeralOwner, long czxid)
            implements Reply {
        NodeCreated(int generation, Code code, @Nullable String path) {
            this(generation, code, path, 0, 0);
        }

        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The reply to {@link CampaignEffect.FindOwn}. {@code path} is null if there is no such znode. */
    record OwnFound(int generation, Code code, @Nullable String path) implements Reply {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A list of the candidates. {@code isConfirmed} means that the confirmation of a {@link CampaignEffect.CreateAndList} committed. */
    record Listed(int generation, Code code, List<String> names, boolean isConfirmed) implements Reply {
        Listed(int generation, Code code, List<String> names) {
            this(generation, code, names, false);
        }

        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The result of reading the candidate's znode. {@code ephemeralOwner} is the session that owns it. */
    record OwnNodeRead(int generation, Code code, long ephemeralOwner, long czxid) implements Reply {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    record PredecessorRead(int generation, Code code) implements Reply {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The result of the transaction that confirms the candidate's znode. */
    record Confirmed(int generation, Code code) implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The result of deleting the candidate's znode. NONODE counts as success. */
    record Withdrawn(int generation, Code code) implements Reply {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The reply to {@link CampaignEffect.Yield}. */
    record Yielded(int generation, Code code) implements Reply {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A watched znode was changed or deleted. */
    record NodeChanged(String path) implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** One of the leader's {@link Rivals} has joined. */
    record RivalFound(String mismatch) implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The campaign's deadline has been reached. */
    record TimePassed() implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The leadership has lasted long enough to be worth a watch on its znode. */
    record WatchRequested() implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A request to step down and to rejoin after a pause. */
    record ResignRequested(long restNanos) implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A request to hand the leadership to {@code successor}, which is a candidate's name or path. */
    record StepAsideRequested(String successor) implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** An operator's request to step down and to rejoin after a pause. The candidate {@code successor} leads next if it is still waiting. */
    record HandoverRequested(long restNanos, @Nullable String successor) implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    record CloseRequested() implements CampaignEvent {
        @Override
        public void dispatchTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A visitor for events. */
    interface Handler {
        void on(Connected event);

        void on(Disconnected event);

        void on(SessionExpired event);

        void on(ParentCreated event);

        void on(NodeCreated event);

        void on(OwnFound event);

        void on(Listed event);

        void on(OwnNodeRead event);

        void on(PredecessorRead event);

        void on(Confirmed event);

        void on(Withdrawn event);

        void on(Yielded event);

        void on(NodeChanged event);

        void on(RivalFound event);

        void on(TimePassed event);

        void on(WatchRequested event);

        void on(ResignRequested event);

        void on(StepAsideRequested event);

        void on(HandoverRequested event);

        void on(CloseRequested event);
    }
}

package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.internal.session.FormerZnodes;
import java.util.List;

/** An action that a {@link Campaign} requests from its host. The host starts effects in order. */
sealed interface CampaignEffect {
    /** Dispatches to the handler's method for this type. */
    void performOn(Handler handler);

    /** A request to the servers. Its reply carries the same generation number. */
    sealed interface Request extends CampaignEffect {
        int generation();
    }

    /** Creates {@code path} without data, as a container or a persistent znode. The reply is ParentCreated. */
    record CreateParent(int generation, String path, boolean isContainer) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Creates an EPHEMERAL_SEQUENTIAL znode. The reply is NodeCreated. */
    record CreateNode(int generation, String pathPrefix) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * Creates the znode and lists the candidates in one round trip. The host may send a confirmation between the two. The replies are
     * NodeCreated and then Listed.
     */
    record CreateAndList(int generation, String pathPrefix) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * Lists the candidates without a watch. The reply is Listed.
     *
     * @param isAfterSync whether a sync must precede the list
     */
    record ListCandidates(int generation, boolean isAfterSync) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Syncs, and finds the ephemeral znode of this session whose path starts with {@code pathPrefix}. The reply is OwnFound. */
    record FindOwn(int generation, String pathPrefix) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Closes the session and opens a new one. SessionExpired follows. */
    record RenewSession() implements CampaignEffect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Reads and watches the candidate's znode. The reply is OwnNodeRead, and NodeChanged may follow. */
    record ReadOwnNode(int generation, String path) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Reads and watches the predecessor's znode. The reply is PredecessorRead, and NodeChanged may follow. */
    record ReadPredecessor(int generation, String path) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Checks that {@code path} exists, in a transaction that changes nothing but needs a quorum. The reply is Confirmed. */
    record Confirm(int generation, String path) implements CampaignEffect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * Deletes the candidate's znode after the listener has handled all earlier events. The reply is Withdrawn.
     *
     * @param isLast whether the campaign ends with this; a host with a dedicated session may close the session instead
     */
    record Withdraw(int generation, String path, boolean isLast) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * Checks that {@code successor} exists and deletes {@code paths} in one transaction, after the listener has handled all earlier events.
     * The reply is Yielded.
     */
    record Yield(int generation, List<String> paths, String successor) implements Request {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Deletes a znode of the session that has just ended, after the listener has handled all earlier events. There is no reply. */
    record RemoveFormer(FormerZnodes.Former znode) implements CampaignEffect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    record Notify(CandidacyEvent event) implements CampaignEffect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * Reports an error that persists until an operator changes something. The campaign keeps retrying.
     *
     * @param isDenial whether the cause is the client's identity or permissions
     */
    record Refused(String why, boolean isDenial) implements CampaignEffect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Reports that the campaign has ended. Its znode is deleted, or will be with its session. */
    record Finish() implements CampaignEffect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** A visitor for effects. */
    interface Handler {
        void on(CreateParent effect);

        void on(CreateNode effect);

        void on(CreateAndList effect);

        void on(ListCandidates effect);

        void on(FindOwn effect);

        void on(RenewSession effect);

        void on(ReadOwnNode effect);

        void on(ReadPredecessor effect);

        void on(Confirm effect);

        void on(Withdraw effect);

        void on(Yield effect);

        void on(RemoveFormer effect);

        void on(Notify effect);

        void on(Refused effect);

        void on(Finish effect);
    }
}

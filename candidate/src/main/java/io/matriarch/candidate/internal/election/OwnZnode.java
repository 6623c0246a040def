package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.internal.session.FormerZnodes;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * Creates the candidate's znode exactly once, and finds it again if the reply to the create is lost.
 *
 * <p>If the layout allows, the name starts with a unique id that is new for each session (CLIENT-20.1, step 5), so a list reveals the
 * znode. Otherwise the candidate requests the ephemeral znodes of its session.
 */
final class OwnZnode {
    private final CampaignSettings settings;
    private final Supplier<UUID> ids;
    private final Outbox outbox;
    private final ParentPath parents;

    /** The name without the sequence number. It is new for each session. */
    private String prefix;

    /** Whether a create was sent whose outcome is unknown. */
    private boolean isCreateUncertain;

    private boolean isPipelined;
    private boolean hasSentCreate;

    private @Nullable String name;
    private boolean isSequenceWarned;

    /** Creates the state for a znode that does not exist yet. {@code ids} supplies unique ids. */
    OwnZnode(CampaignSettings settings, Supplier<UUID> ids, Outbox outbox) {
        this.settings = settings;
        this.ids = ids;
        this.outbox = outbox;
        this.isPipelined = settings.isPipelined();
        this.parents = new ParentPath(settings.parent(), settings.naming().hasContainerParent());
        this.prefix = settings.naming().prefix(ids.get(), settings.priority(), settings.process());
    }

    /** Whether the znode existed according to the last reply. */
    boolean isKnown() {
        return name != null;
    }

    /** The name, or null unless the znode is known to exist. */
    @Nullable
    String name() {
        return name;
    }

    /** The path of the znode, or of its parent unless the znode is known to exist. */
    String path() {
        String known = name;
        return known == null ? settings.parent() : settings.parent() + "/" + known;
    }

    String pathPrefix() {
        return settings.parent() + "/" + prefix;
    }

    /** Whether a create may have been applied without a reply. Only a list after a sync can then prove that the znode is missing. */
    boolean isUncertain() {
        return isCreateUncertain;
    }

    /** Whether the znode exists or a create may be in flight. */
    boolean isPossible() {
        return isKnown() || isCreateUncertain;
    }

    /** Creates the parents, and then the znode. */
    void createWithParents() {
        isCreateUncertain = false;
        parents.restart();
        createParent();
    }

    private void createParent() {
        outbox.request(
                generation -> new CampaignEffect.CreateParent(generation, parents.current(), parents.isContainer()));
    }

    String parent() {
        return parents.current();
    }

    /** Continues with the next parent, or with the znode itself. */
    void parentCreated() {
        if (parents.isWhole()) {
            create();
        } else {
            parents.down();
            createParent();
        }
    }

    /** Creates the missing parent of the current parent first. Returns false if that is the chroot, which the client cannot create. */
    boolean createAboveParent() {
        boolean hasAncestor = parents.up();
        if (hasAncestor) {
            createParent();
        }
        return hasAncestor;
    }

    /**
     * Falls back to persistent parents on a server older than 3.5. If that server closes the connection, creation restarts after the
     * reconnect.
     */
    void containersUnsupported() {
        parents.disableContainers();
        createParent();
    }

    void create() {
        isCreateUncertain = true;
        hasSentCreate = true;
        outbox.request(generation -> isPipelined
                ? new CampaignEffect.CreateAndList(generation, pathPrefix())
                : new CampaignEffect.CreateNode(generation, pathPrefix()));
    }

    /** Whether a list follows each create without waiting for its reply. */
    boolean isPipelined() {
        return isPipelined;
    }

    /** Whether the znode may be created without a list first. No list can find a znode that was never requested. */
    boolean canSkipList() {
        return isPipelined && !hasSentCreate;
    }

    /** Falls back to the plain create of a server older than 3.5. */
    void pipeliningUnsupported() {
        isPipelined = false;
    }

    /** Records the result of the create. {@code path} is set only for OK. */
    void created(Code code, @Nullable String path, long sessionId) {
        isCreateUncertain = code == Code.CONNECTIONLOSS || code == Code.OPERATIONTIMEOUT;
        if (code == Code.OK && path != null) {
            entered(ZnodePaths.nameOf(path), sessionId);
        }
    }

    /**
     * Requests the candidates in a way that reveals this candidate's znode if it exists.
     *
     * @param isAfterSync whether the server may not have applied an earlier create yet
     */
    void list(boolean isAfterSync) {
        if (isAfterSync && !settings.naming().isProtected()) {
            outbox.request(generation -> new CampaignEffect.FindOwn(generation, pathPrefix()));
        } else {
            outbox.request(generation -> new CampaignEffect.ListCandidates(generation, isAfterSync));
        }
    }

    /** Records the znode that belongs to this session, or null if there is none. This resolves an uncertain create. */
    void found(@Nullable String path, long sessionId) {
        isCreateUncertain = false;
        if (path != null) {
            entered(ZnodePaths.nameOf(path), sessionId);
        }
    }

    /** Returns whether the znode is in the list, which must be recent enough to resolve an uncertain create. */
    boolean isAmong(Contenders contenders, long sessionId) {
        isCreateUncertain = false;
        String own = settings.naming().isProtected() ? contenders.withPrefix(prefix) : ifContained(contenders);
        if (own != null) {
            entered(own, sessionId);
        }
        return own != null;
    }

    private @Nullable String ifContained(Contenders contenders) {
        String known = name;
        return known != null && contenders.contains(known) ? known : null;
    }

    private void entered(String own, long sessionId) {
        if (own.equals(name)) {
            return;
        }
        name = own;
        long sequence = SequenceNumber.of(own);
        outbox.notifyListener(new CandidacyEvent.Entered(path(), sequence, sessionId));
        if (!isSequenceWarned && Math.abs(sequence) > SequenceNumber.WARNING) {
            isSequenceWarned = true;
            outbox.notifyListener(CandidacyEvent.Warning.of(settings.parent() + " has reached the sequence number "
                    + sequence + ", and its sequence counter is exhausted at 2147483647; "
                    + SequenceNumber.wayOut(settings.parent())));
        }
    }

    /** Records that the znode does not exist. */
    void gone() {
        name = null;
        isCreateUncertain = false;
    }

    /** Records that the session has ended, and chooses a new id for the next znode. The servers may not know of the end yet. */
    void sessionEnded(long sessionId) {
        if (isPossible()) {
            outbox.add(new CampaignEffect.RemoveFormer(
                    new FormerZnodes.Former(sessionId, isKnown() ? path() : pathPrefix(), !isKnown())));
        }
        gone();
        prefix = settings.naming().prefix(ids.get(), settings.priority(), settings.process());
    }
}

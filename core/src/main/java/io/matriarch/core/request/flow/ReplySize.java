package io.matriarch.core.request.flow;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EncodedStrings;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperResponse;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.client.WatchEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates the encoded size and the heap use of a reply without encoding it. */
public final class ReplySize {
    /** The header, the stat and other fixed-size fields. */
    public static final long FIXED_BYTES = 100;

    /** The objects of one result in a multi, beyond {@link #FIXED_BYTES}. */
    public static final int RESULT_BYTES = 60;

    private static final int BARE_RESULT_BYTES = 13;

    /** An empty {@link EncodedStrings}. */
    private static final int LIST_BYTES = 360;

    private ReplySize() {}

    public static long of(Reply reply) {
        return of(reply.body());
    }

    public static long of(@Nullable Response body) {
        if (body instanceof WatchEvent event) {
            return FIXED_BYTES + event.path().length();
        } else if (body instanceof Response.Data data) {
            Bytes bytes = data.data();
            return FIXED_BYTES + (bytes == null ? 0 : bytes.length());
        } else if (body instanceof Response.Children children) {
            return FIXED_BYTES + of(children.names());
        } else if (body instanceof Response.ChildrenWithStat children) {
            return FIXED_BYTES + of(children.names());
        } else if (body instanceof Response.Ephemerals ephemerals) {
            return FIXED_BYTES + of(ephemerals.paths());
        } else if (body instanceof KeeperResponse.ChildrenWithData children) {
            return FIXED_BYTES
                    + of(children.names())
                    + (long) children.stats().size() * Stat.SIZE_BYTES
                    + children.data().stream().mapToLong(JuteWriter::sizeOf).sum();
        } else if (body instanceof KeeperResponse.Descendants descendants) {
            return FIXED_BYTES + of(descendants.paths());
        } else if (body instanceof Response.AclList list) {
            return FIXED_BYTES + Acl.sizeOf(list.acl());
        } else if (body instanceof Response.WhoAmI who) {
            return FIXED_BYTES
                    + who.ids().stream()
                            .mapToLong(id -> JuteWriter.sizeOf(id.scheme()) + JuteWriter.sizeOf(id.id()))
                            .sum();
        } else if (body instanceof Response.Created created) {
            return FIXED_BYTES + created.path().length();
        } else if (body instanceof Response.CreatedWithStat created) {
            return FIXED_BYTES + created.path().length();
        } else if (body instanceof Response.SyncPath sync) {
            return FIXED_BYTES + (sync.path() == null ? 0 : sync.path().length());
        } else if (body instanceof Response.MultiResults multi) {
            long bytes = FIXED_BYTES;
            for (OpResult result : multi.results()) {
                bytes += of(result.body()) - unusedBytes(result);
            }
            return bytes;
        }
        return FIXED_BYTES;
    }

    /** The part of {@link #FIXED_BYTES} that a result without a stat does not need. A multi can have 50,000 of them. */
    private static long unusedBytes(OpResult result) {
        return result.body() == null || result.body() instanceof Response.Created || result.err() != ErrorCode.OK
                ? FIXED_BYTES - BARE_RESULT_BYTES
                : 0;
    }

    /** The heap that a response uses, as objects or encoded, without its {@link SharedBuffers}. */
    public static long heapBytes(@Nullable Response body) {
        if (body instanceof Response.Data data) {
            return FIXED_BYTES + copiedBytes(data.data());
        } else if (body instanceof Response.MultiResults multi) {
            long bytes = FIXED_BYTES;
            for (OpResult result : multi.results()) {
                bytes += RESULT_BYTES + heapBytes(result.body()) - unusedBytes(result);
            }
            return bytes;
        } else if (SharedBuffers.sharedListing(body) != null) {
            return FIXED_BYTES + SharedBuffers.MIN_DATA_BYTES; // the host may copy a short last chunk
        } else if (body instanceof KeeperResponse.ChildrenWithData children) {
            return encodedHeapBytes(of(body)) + (long) children.names().size() * RESULT_BYTES;
        }
        boolean isList = body instanceof Response.Children
                || body instanceof Response.ChildrenWithStat
                || body instanceof Response.Ephemerals
                || body instanceof KeeperResponse.Descendants;
        return isList ? encodedHeapBytes(of(body)) : of(body);
    }

    /** The part of a znode's data that the host copies for each response. */
    public static long copiedBytes(@Nullable Bytes data) {
        return data == null || data.length() >= SharedBuffers.MIN_DATA_BYTES ? 0 : data.length();
    }

    /** The heap use of an {@link EncodedStrings} of this size, whose last chunk may be nearly empty. */
    public static long encodedHeapBytes(long sizeBytes) {
        return LIST_BYTES + sizeBytes + Math.min(sizeBytes, SharedBuffers.MIN_LISTING_BYTES);
    }

    private static long of(List<String> names) {
        if (names instanceof EncodedStrings encoded) {
            return encoded.sizeBytes();
        }
        long bytes = 0;
        for (String name : names) {
            bytes += Integer.BYTES + name.length();
        }
        return bytes;
    }
}

package io.matriarch.core.request;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.connection.ClientConnection;
import io.matriarch.core.request.connection.ClientConnections;
import io.matriarch.core.request.flow.ConnectionOutput;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.watch.WatchKind;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Acl;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import java.lang.reflect.Field;
import java.util.List;
import net.bytebuddy.asm.Advice;

/** Defects of requests that are more than another answer: code that {@code io.matriarch.sim.Defect} puts into methods. */
@SuppressWarnings("UnusedVariable") // what is assigned is an argument of the method
public final class RequestDefects {
    private RequestDefects() {}

    /** In QueuedRequest.refuse: a reader's change is acknowledged, and not made. */
    public static final class ChangesOfReaders {
        @Advice.OnMethodEnter
        static void begin(@Advice.Argument(value = 0, readOnly = false) int error) {
            if (error == ErrorCode.NOT_READ_ONLY) {
                error = ErrorCode.OK;
            }
        }
    }

    /** In Request.SetWatches.recursive: recursive watches are not restored after a reconnect. */
    public static final class NoPaths {
        @Advice.OnMethodExit
        static void end(@Advice.Return(readOnly = false) List<String> paths) {
            paths = List.of();
        }
    }

    /** In AccessControl.fixUp: the znode gets the open ACL instead of the requested one. */
    public static final class OpenAcl {
        @Advice.OnMethodExit
        static void end(@Advice.Return(readOnly = false) List<Acl> acl) {
            acl = Acl.OPEN;
        }
    }

    /** In WatchTable.remove: the reply is correct, but the watch stays. */
    public static final class WatchesStay {
        @Advice.OnMethodExit
        static void end(
                @Advice.This WatchTable table,
                @Advice.Argument(0) LinkId link,
                @Advice.Argument(1) String path,
                @Advice.Argument(2) WatchKind kind,
                @Advice.Return boolean isRemoved) {
            if (isRemoved && kind != null) {
                table.add(link, path, kind);
            }
        }
    }

    /** In SendWindow.send: events go ahead of the replies that wait for the client to read. */
    public static final class EventsOvertake {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean begin(
                @Advice.This SendWindow window,
                @Advice.Argument(0) ConnectionOutput output,
                @Advice.Argument(1) Reply reply) {
            boolean isEvent = reply.body() instanceof WatchEvent;
            if (isEvent) {
                window.overtake(output, reply);
            }
            return isEvent;
        }
    }

    /** In SlicedRead.finish: a listing is labeled as newer than the state that it shows. */
    public static final class SlicedReadsClaimTheLatestState {
        @Advice.OnMethodExit
        static void end(@Advice.FieldValue("tree") DataTree tree, @Advice.Return(readOnly = false) Reply reply) {
            reply = new Reply(reply.xid(), tree.lastApplied().value(), reply.err(), reply.body());
        }
    }

    /** In ServingTransitions.endReadOnly: readers go on as if nothing had been. */
    public static final class ReadersStay {
        @Advice.OnMethodEnter
        static void begin(@Advice.FieldValue("connections") ClientConnections connections)
                throws ReflectiveOperationException {
            Field isReadOnly = ClientConnection.class.getDeclaredField("isReadOnly");
            isReadOnly.setAccessible(true);
            for (ClientConnection link : connections.all()) {
                isReadOnly.setBoolean(link, false);
            }
        }
    }

    /** In RequestAdmission.closed: a slow request does not return the memory that it has borrowed. */
    public static final class KeepsBorrowedMemory {
        @Advice.OnMethodEnter
        static long begin(@Advice.FieldValue("borrowedBytes") long bytes) {
            return bytes;
        }

        @Advice.OnMethodExit
        static void end(
                @Advice.Enter long before, @Advice.FieldValue(value = "borrowedBytes", readOnly = false) long bytes) {
            bytes = before;
        }
    }
}

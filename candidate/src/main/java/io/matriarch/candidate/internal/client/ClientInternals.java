package io.matriarch.candidate.internal.client;

import java.lang.reflect.Field;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.ClientCnxnSocketNIO;
import org.apache.zookeeper.ZooKeeper;

/**
 * Accesses the state of ZooKeeper's client that its API does not offer. The fields are the same from 3.5 to 3.10. A method throws
 * ReflectiveOperationException if they are missing or not accessible.
 */
public final class ClientInternals {
    private ClientInternals() {}

    /** Returns the highest zxid that the client has seen, or 0. */
    public static long lastZxid(ZooKeeper client) throws ReflectiveOperationException {
        return connection(client).getLastZxid();
    }

    /** Makes the client leave its server as it does after a read timeout. The next connection restores that timeout. Does not block. */
    static void timeOutConnection(ZooKeeper client) throws ReflectiveOperationException {
        field(ClientCnxn.class, "readTimeout").setInt(connection(client), 0);
        // A request wakes the client's send thread, and makes the new value visible to it.
        client.exists("/", false, (code, path, context, stat) -> {}, null);
    }

    /**
     * Configures the next connection attempt. Call on the client's send thread.
     *
     * @param isImmediate whether to skip the client's random pause of up to a second
     */
    static void configureAttempt(ZooKeeper client, int timeoutMillis, boolean isImmediate)
            throws ReflectiveOperationException {
        ClientCnxn connection = connection(client);
        field(ClientCnxn.class, "connectTimeout").setInt(connection, timeoutMillis);
        Field sendThread = field(ClientCnxn.class, "sendThread");
        field(sendThread.getType(), "isFirstConnect").setBoolean(sendThread.get(connection), isImmediate);
    }

    /** Ends the pause of 100 ms with which the send thread of a closed client stops. Returns false if it is not in that pause. */
    public static boolean skipFinalPause(ZooKeeper client) throws ReflectiveOperationException {
        Thread sender = (Thread) field(ClientCnxn.class, "sendThread").get(connection(client));
        boolean isPausing = !client.getState().isAlive()
                && sender.getState() == Thread.State.TIMED_WAITING
                && field(sender.getClass(), "clientCnxnSocket").get(sender) instanceof ClientCnxnSocketNIO;
        if (isPausing) {
            sender.interrupt();
        }
        return isPausing;
    }

    private static ClientCnxn connection(ZooKeeper client) throws ReflectiveOperationException {
        return (ClientCnxn) field(ZooKeeper.class, "cnxn").get(client);
    }

    private static Field field(Class<?> owner, String name) throws ReflectiveOperationException {
        Field field = owner.getDeclaredField(name);
        try {
            field.setAccessible(true);
        } catch (RuntimeException e) { // from the module system or a security manager
            throw new ReflectiveOperationException(e);
        }
        return field;
    }
}

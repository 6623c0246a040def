import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * The client of packages.sh. Creates znodes in one session, and prints the name of each acknowledged one. Exits if the session expires.
 * Arguments: the connect string, a client.properties file, and a file whose creation makes the client reconnect.
 */
final class WriteLoad {
    public static void main(String[] args) throws Exception {
        Path reconnect = Path.of(args[2]);
        ZooKeeper client = new ZooKeeper(args[0], 30_000, event -> {}, new ZKClientConfig(args[1]));
        boolean hasEphemeral = false;
        for (long number = 0; ; number++) {
            try {
                if (!hasEphemeral && client.exists("/session", false) == null) {
                    client.create("/session", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
                }
                hasEphemeral = true;
                if (Files.deleteIfExists(reconnect)) {
                    client.getTestable().closeSocket();
                }
                client.create("/w" + number, null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                System.out.println("w" + number);
            } catch (KeeperException.ConnectionLossException e) {
                System.err.println("The outcome of write " + number + " is unknown.");
            }
            Thread.sleep(50);
        }
    }
}

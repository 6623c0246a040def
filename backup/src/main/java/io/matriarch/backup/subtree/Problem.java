package io.matriarch.backup.subtree;

import org.apache.zookeeper.KeeperException.Code;

/**
 * A znode that cannot be written as the source has it.
 *
 * @param code the server's error, or the one that a write would cause
 * @param reason the cause and the fix
 */
public record Problem(String path, Code code, String reason) {
    @Override
    public String toString() {
        return path + ": " + reason;
    }
}

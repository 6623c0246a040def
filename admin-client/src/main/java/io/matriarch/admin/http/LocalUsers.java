package io.matriarch.admin.http;

import io.matriarch.admin.connection.ClientAccess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides for which callers a tool may act with its credentials: its own user, root, and the users that the operator names. The first two
 * could read the credentials anyway. The kernel identifies the caller, who sends nothing. A tool without credentials serves everyone.
 */
public final class LocalUsers {
    /** Serves every caller without identifying it. */
    public static final LocalUsers EVERYONE = new LocalUsers(null);

    private static final Path OWN_PROCESS = Path.of("/proc/self");

    private final @Nullable Set<UserPrincipal> allowed;

    private LocalUsers(@Nullable Set<UserPrincipal> allowed) {
        this.allowed = allowed;
    }

    /** Allows exactly these users. */
    public static LocalUsers only(Set<UserPrincipal> users) {
        return new LocalUsers(Set.copyOf(users));
    }

    /**
     * Returns the callers of a tool that connects with {@code access}.
     *
     * @param named more users, by name or numeric ID
     * @throws IllegalArgumentException if a named user does not exist
     */
    public static LocalUsers of(ClientAccess access, List<String> named) {
        Set<UserPrincipal> users = new HashSet<>();
        for (String name : named) {
            try {
                users.add(user(name));
            } catch (IOException e) {
                throw new IllegalArgumentException(
                        "Invalid --allow-user '" + name + "': expected the name of a local user, or a numeric ID.", e);
            }
        }
        if (!access.hasIdentity()) {
            return EVERYONE;
        }
        users.addAll(owners());
        return only(users);
    }

    /** Returns the user of this process, and root. */
    public static Set<UserPrincipal> owners() {
        Set<UserPrincipal> users = new HashSet<>();
        try {
            // In a container, the user often has no name.
            users.add(Files.exists(OWN_PROCESS) ? Files.getOwner(OWN_PROCESS) : user(System.getProperty("user.name")));
            users.add(user("0"));
        } catch (IOException e) {
            // A user that this system cannot name is not allowed.
        }
        return users;
    }

    private static UserPrincipal user(String nameOrId) throws IOException {
        return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(nameOrId);
    }

    /** Whether callers must be identified. */
    public boolean isRestricted() {
        return allowed != null;
    }

    /** Whether this system reports the user at the other end of a TCP connection. Only Linux does. */
    public static boolean canIdentifyOverTcp() {
        return SocketTable.exists();
    }

    /** Returns why the caller of a TCP connection is refused, or null if it is allowed. Blocks while it reads the kernel's table. */
    public @Nullable String whyRefused(InetSocketAddress caller, InetSocketAddress own) {
        if (allowed == null) {
            return null;
        }
        // A load balancer's checks must not cost a search of the table.
        boolean mayBeLocal =
                caller.getAddress().isLoopbackAddress() || caller.getAddress().equals(own.getAddress());
        try {
            OptionalLong id = mayBeLocal ? SocketTable.ownerOf(caller, own) : OptionalLong.empty();
            return id.isEmpty() ? "the caller is not a process on this host" : whyRefused(user("" + id.getAsLong()));
        } catch (IOException e) {
            return "the caller cannot be identified (" + e.getMessage() + ")";
        }
    }

    /** Returns why {@code user} is refused, or null if it is allowed. */
    public @Nullable String whyRefused(UserPrincipal user) {
        return allowed == null || allowed.contains(user)
                ? null
                : "the user " + user.getName() + " may not use the credentials of this process";
    }
}

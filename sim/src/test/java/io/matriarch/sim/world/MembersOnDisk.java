package io.matriarch.sim.world;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.sim.disk.DiskFileSystem;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a server finds beside its zoo.cfg when it starts (SURFACE-2), written by a test. */
final class MembersOnDisk {
    /** The version of what is agreed, and of what was proposed last. */
    static final long AGREED = Zxid.of(1, 0).value();

    static final long PROPOSED = Zxid.of(2, 0).value();

    private static final String FILE = "/conf/zoo.cfg";

    private MembersOnDisk() {}

    /** {@code roles} has a letter for each server from 1 on: p for a participant, o for an observer, a point for no member. */
    static Configuration configuration(long version, String roles) {
        List<Member> members = new ArrayList<>();
        for (int sid = 1; sid <= roles.length(); sid++) {
            if (roles.charAt(sid - 1) != '.') {
                members.add(member(sid, roles.charAt(sid - 1) == 'p'));
            }
        }
        return Configuration.of(version, members, null);
    }

    /** What whoever is to join is started with: the members, and itself as a participant. */
    static Configuration ofJoiner(Configuration agreed, int sid) {
        List<Member> members = new ArrayList<>(agreed.members().values());
        members.removeIf(member -> member.sid().value() == sid);
        members.add(member(sid, true));
        return Configuration.of(0, members, null);
    }

    private static Member member(int sid, boolean isParticipant) {
        return Member.at(new ServerId(sid), isParticipant, new MemberAddress("10.0.0." + sid, 2888, 3888));
    }

    static void write(SimHost host, Configuration agreed, @Nullable Configuration proposed) {
        if (!host.isMatriarch()) {
            host.apacheDisk().storeConfigurations(agreed, proposed == null ? agreed : proposed);
            return;
        }
        String dynamic = FILE + ".dynamic." + Long.toHexString(agreed.version());
        write(
                host,
                dynamic,
                agreed.text()
                        .lines()
                        .filter(line -> !line.startsWith("version="))
                        .collect(Collectors.joining("\n")));
        write(host, FILE, "dynamicConfigFile=" + dynamic);
        if (proposed != null) {
            write(host, FILE + ".dynamic.next", proposed.text());
        }
    }

    private static void write(SimHost host, String path, String text) {
        DiskFileSystem files = new DiskFileSystem(host.disk());
        try (var file = files.openForWriting(path)) {
            file.truncate(0);
            file.write(0, ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
            file.force();
            files.forceDirectory("/conf");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

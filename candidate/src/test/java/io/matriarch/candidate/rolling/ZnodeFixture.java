package io.matriarch.candidate.rolling;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * The persistent znodes of a tree as text, one per line: path, czxid, mzxid, pzxid, ctime, mtime, version, sequence counter and content.
 * {@code %0a} stands for a byte that is not printable, and <code>x{100}</code> for a long run of that letter.
 */
public final class ZnodeFixture {
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]|%");
    private static final Pattern ESCAPE = Pattern.compile("%(..)");
    private static final Pattern RUN = Pattern.compile("x{100,}");
    private static final Pattern SHORT_RUN = Pattern.compile("x\\{(\\d+)}");

    private ZnodeFixture() {}

    /** Returns the fixture of the release with this commit. */
    public static Path of(String commit) {
        return Path.of("src/test/resources/rolling/znodes-" + commit + ".txt");
    }

    static void write(ZooKeeper client, Path fixture) throws KeeperException, InterruptedException, IOException {
        List<String> lines = new ArrayList<>();
        for (String path : ZKUtil.listSubTreeBFS(client, "/").stream().sorted().toList()) {
            Stat stat = new Stat();
            String content = new String(client.getData(path, false, stat), ISO_8859_1);
            if (stat.getEphemeralOwner() == 0 && !path.equals("/") && !path.startsWith("/zookeeper")) {
                String line = "%s %d %d %d %d %d %d %d \"%s\""
                        .formatted(
                                path,
                                stat.getCzxid(),
                                stat.getMzxid(),
                                stat.getPzxid(),
                                stat.getCtime(),
                                stat.getMtime(),
                                stat.getVersion(),
                                (stat.getCversion() + stat.getNumChildren()) / 2,
                                content);
                String printable = UNPRINTABLE
                        .matcher(line)
                        .replaceAll(one -> "%%%02x".formatted((int) one.group().charAt(0)));
                lines.add(RUN.matcher(printable)
                        .replaceAll(run -> "x{" + run.group().length() + "}"));
            }
        }
        Files.write(fixture, lines);
    }

    /** Writes the znodes as a snapshot, so that a server on {@code directory} continues their zxids, versions and sequence numbers. */
    public static void restore(Path fixture, Path directory) throws IOException, KeeperException {
        DataTree tree = new DataTree();
        List<String[]> znodes =
                Files.readAllLines(fixture).stream().map(ZnodeFixture::fields).toList();
        for (String[] fields : znodes) {
            byte[] content = fields[8].substring(1, fields[8].length() - 1).getBytes(ISO_8859_1);
            tree.createNode(fields[0], content, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, 0, 0);
        }
        for (String[] fields : znodes) { // afterward, because the creation of a child changes its parent
            StatPersisted stat = tree.getNode(fields[0]).stat;
            stat.setCzxid(Long.parseLong(fields[1]));
            stat.setMzxid(Long.parseLong(fields[2]));
            stat.setPzxid(Long.parseLong(fields[3]));
            stat.setCtime(Long.parseLong(fields[4]));
            stat.setMtime(Long.parseLong(fields[5]));
            stat.setVersion(Integer.parseInt(fields[6]));
            stat.setCversion(Integer.parseInt(fields[7]));
            tree.lastProcessedZxid = Math.max(tree.lastProcessedZxid, Math.max(stat.getMzxid(), stat.getPzxid()));
        }
        FileTxnSnapLog files = new FileTxnSnapLog(directory.toFile(), directory.toFile());
        try {
            files.save(tree, new ConcurrentHashMap<>(), false);
        } finally {
            files.close();
        }
    }

    private static String[] fields(String line) {
        String whole = SHORT_RUN.matcher(line).replaceAll(run -> "x".repeat(Integer.parseInt(run.group(1))));
        return ESCAPE.matcher(whole)
                .replaceAll(one -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(one.group(1)))))
                .split(" ", 9);
    }
}

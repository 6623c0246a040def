package io.matriarch.cli.shell;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.transfer.SubtreeExport;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.common.PathUtils;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code export} command: writes a subtree to a file. */
final class Export implements Verb {
    @Option(names = "-o")
    private boolean overwrites;

    @Parameters(index = "0", paramLabel = "PATH")
    private String root = "";

    @Parameters(index = "1", paramLabel = "FILE")
    private Path file = Path.of("");

    @Override
    public String subject() {
        return root;
    }

    @Override
    public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
        PathUtils.validatePath(root);
        boolean exists = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
        if (file.toString().equals("-") || (exists && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))) {
            throw ShellException.usage("export: '" + file + "' is not a regular file; name a file such as app.json");
        } else if (exists && !overwrites) {
            throw ShellException.failed(
                    Outcome.NOT_DONE, "FILE_EXISTS", file + " already exists; use -o to overwrite it");
        }
        SubtreeExport.Result result;
        try {
            result = SubtreeExport.run(
                    shell.session().standardClient(), shell.session().policy(), root, file);
        } catch (KeeperException.ConnectionLossException e) {
            String size = BufferLimit.explainLostRead(
                    shell.session().standardClient(), Objects.requireNonNullElse(e.getPath(), root));
            throw ShellException.failed(
                    Outcome.NOT_DONE,
                    e.code().name(),
                    "Connection lost repeatedly at " + e.getPath() + "; "
                            + (size == null ? "check the servers" : size));
        } catch (KeeperException e) {
            throw ErrorMessages.ofCommand("export", e, root).with(Outcome.NOT_DONE);
        } catch (IOException e) {
            throw ShellException.failed(
                    Outcome.NOT_DONE,
                    "FILE",
                    "Cannot write " + file + ": " + TextFiles.describeReadError(e)
                            + "; check that its directory exists, is writable and has free space");
        }
        long exported = result.znodes();
        long ephemeral = result.skippedEphemerals();
        long masked = result.maskedAcls();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("exported", root);
        fields.put("znodes", exported);
        fields.put("skippedEphemerals", ephemeral);
        fields.put("maskedAcls", masked);
        fields.put(Outcome.FIELD, Outcome.DONE.id());
        shell.screen()
                .printResult(
                        "Exported " + root + " to " + file + ": " + exported + (exported == 1 ? " znode" : " znodes")
                                + (ephemeral == 0 ? "" : ", " + ephemeral + " ephemeral skipped"),
                        fields);
        if (masked > 0) {
            shell.screen()
                    .remark("The server masked the password hashes in " + masked
                            + " of the ACLs, so import will need -a."
                            + " To keep these ACLs, export as a user with the ADMIN permission.");
        }
    }
}

package org.apache.zookeeper;

import io.matriarch.cli.shell.ZkCliExtensions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** ZooKeeper's shell with the additional commands and command names of {@code matriarch shell}. */
final class ExtendedZooKeeperMain extends ZooKeeperMain {
    ExtendedZooKeeperMain(String[] arguments) throws IOException, InterruptedException {
        super(arguments);
    }

    @Override
    protected boolean processCmd(MyCommandOptions command) throws IOException, InterruptedException {
        String typed = command.getCommand();
        if (typed == null || commandMap.containsKey(typed)) {
            return super.processCmd(command);
        }
        String name = ZkCliExtensions.commandName(typed).orElse(typed);
        List<String> words = new ArrayList<>(List.of(command.getArgArray()));
        if (name.equals("export") || name.equals("import") || name.equals("du")) {
            exitCode = ZkCliExtensions.transfer(words, zk, host);
            return false;
        }
        if (name.equals("ls2")) {
            name = "ls";
            words.add(1, "-s");
        }
        if (commandMap.containsKey(name)) {
            words.set(0, name);
            command.parseOptions(words.toArray(String[]::new));
        }
        return super.processCmd(command);
    }
}

package io.matriarch.compat.products;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Two NameNodes with a failover controller (ZKFC) each, one JournalNode and one DataNode. Each record is a file. */
final class HdfsCluster implements Product {
    private static final String NAME_NODE = "org.apache.hadoop.hdfs.server.namenode.NameNode";
    private static final String DATA_NODE = "org.apache.hadoop.hdfs.server.datanode.DataNode";
    private static final String JOURNAL_NODE = "org.apache.hadoop.hdfs.qjournal.server.JournalNode";
    private static final String ZKFC = "org.apache.hadoop.hdfs.tools.DFSZKFailoverController";
    private static final String SHELL = "org.apache.hadoop.fs.FsShell";

    private final Map<String, JsonEndpoint> nameNodes = new TreeMap<>();
    private final ProductProcesses processes;
    private final String connectString;

    HdfsCluster(ProductProcesses processes, String connectString) {
        this.processes = processes;
        this.connectString = connectString;
    }

    @Override
    public void start() throws IOException {
        configure();
        // The daemons require the directories of their web pages, which the jars lack.
        for (String application : List.of("journal", "hdfs", "datanode", "static")) {
            processes.write("webapps/" + application + "/index.html", "");
        }
        processes.start("journal", on("journal", JOURNAL_NODE));
        processes.run(on("nn1", ZKFC).arguments("-formatZK", "-nonInteractive"));
        processes.run(on("nn1", NAME_NODE).arguments("-format", "-nonInteractive"));
        processes.start("nn1", on("nn1", NAME_NODE));
        processes.run(on("nn2", NAME_NODE).arguments("-bootstrapStandby", "-nonInteractive"));
        processes.start("nn2", on("nn2", NAME_NODE));
        processes.start("data", on("data", DATA_NODE));
        for (String node : nameNodes.keySet()) {
            processes
                    .await("the DataNode at " + node)
                    .until(() -> bean(node, "FSNamesystemState")
                                    .path("NumLiveDataNodes")
                                    .asInt()
                            == 1);
            processes.start(node + "-zkfc", on(node, ZKFC));
        }
    }

    @Override
    public Optional<String> leader() throws Exception {
        for (String node : nameNodes.keySet()) {
            if (bean(node, "NameNodeStatus").path("State").asString().equals("active")) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    @Override
    public void write(String batch, List<String> records) throws IOException {
        for (String record : records) {
            processes.write(batch + "/" + record, record + "\n");
        }
        processes.run(on("client", SHELL).arguments("-put", batch, "/" + batch));
    }

    @Override
    public List<String> read(String batch) {
        return processes.run(on("client", SHELL).arguments("-cat", "/" + batch + "/*"));
    }

    @Override
    public void kill(String node) {
        processes.kill(node + "-zkfc");
        processes.kill(node);
        nameNodes.remove(node);
    }

    private ProcessCommand on(String node, String mainClass) {
        return processes.java(mainClass, "-Dnode=" + node, "--add-opens=java.base/java.lang=ALL-UNNAMED");
    }

    private JsonNode bean(String node, String name) throws Exception {
        return nameNodes
                .get(node)
                .get("/jmx?qry=Hadoop:service=NameNode,name=" + name)
                .at("/beans/0");
    }

    private void configure() throws IOException {
        String journal = "127.0.0.1:" + FreePorts.next();
        Map<String, String> settings = new TreeMap<>();
        settings.put("fs.defaultFS", "hdfs://test");
        settings.put("hadoop.tmp.dir", "${user.dir}/${node}");
        settings.put("ha.zookeeper.quorum", connectString);
        settings.put("ipc.client.connect.max.retries", "60"); // the setup tools wait for daemons that are starting
        settings.put("dfs.nameservices", "test");
        settings.put("dfs.replication", "1");
        settings.put("dfs.ha.namenodes.test", "nn1,nn2");
        settings.put("dfs.ha.namenode.id", "${node}");
        settings.put("dfs.ha.automatic-failover.enabled", "true");
        settings.put("dfs.ha.fencing.methods", "shell(true)"); // the journal admits only one writer
        settings.put(
                "dfs.client.failover.proxy.provider.test",
                "org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider");
        settings.put("dfs.namenode.shared.edits.dir", "qjournal://" + journal + "/test");
        settings.put("dfs.journalnode.edits.dir", "${hadoop.tmp.dir}");
        settings.put("dfs.journalnode.rpc-address", journal);
        settings.put("dfs.journalnode.enable.sync", "false");
        settings.put("dfs.datanode.hostname", "127.0.0.1");
        for (String key : List.of(
                "journalnode.http-address", "datanode.address", "datanode.ipc.address", "datanode.http.address")) {
            settings.put("dfs." + key, "127.0.0.1:" + FreePorts.next());
        }
        for (String node : List.of("nn1", "nn2")) {
            int httpPort = FreePorts.next();
            nameNodes.put(node, new JsonEndpoint(httpPort));
            settings.put("dfs.namenode.http-address.test." + node, "127.0.0.1:" + httpPort);
            settings.put("dfs.namenode.rpc-address.test." + node, "127.0.0.1:" + FreePorts.next());
            settings.put("dfs.ha.zkfc.port.test." + node, String.valueOf(FreePorts.next()));
        }
        String xml = settings.entrySet().stream()
                .map(entry -> "<property><name>%s</name><value>%s</value></property>"
                        .formatted(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining("\n", "<configuration>\n", "\n</configuration>\n"));
        // Each file overrides only the defaults that Hadoop has loaded before it.
        processes.write("core-site.xml", xml);
        processes.write("hdfs-site.xml", xml);
    }
}

package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import tools.jackson.databind.JsonNode;

/**
 * All that a server tells operators and their tools: the commands of its admin port, {@code mntr}, the page for Prometheus and JMX.
 * By the name of each thing, in the form {@code command/field}, with its type; names that come from data are left out.
 */
final class OperatorView {
    private static final Pattern PORT = Pattern.compile("(?:\\{|http://)(?:localhost|127\\.0\\.0\\.1):(\\d+)[}/]");
    private static final Pattern LINK = Pattern.compile("commands/([a-z_]+)\"");
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (\\S+)");
    /** Sessions, servers, znodes and addresses. */
    private static final Pattern DATA = Pattern.compile("(0x)?[0-9a-f]+|/.*|.*[.:].*");
    /** A bean of one connection. */
    private static final Pattern CONNECTION = Pattern.compile("(.*),(\\w*Connections),.*");

    /** What these tell is of the machine, or of what was done there. */
    private static final Set<String> OF_MACHINE = Set.of("environment", "system_properties");

    private static final Set<String> CHANGING = Set.of("snapshot", "restore");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, String> types = new TreeMap<>();
    private final ServerProcess server;

    private OperatorView(ServerProcess server) {
        this.server = server;
    }

    static Map<String, String> of(ServerProcess server) throws Exception {
        OperatorView view = new OperatorView(server);
        view.askPorts();
        view.askMntr();
        view.askJmx();
        return view.types;
    }

    private void askPorts() throws IOException, InterruptedException {
        Set<String> ports = new TreeSet<>();
        Matcher port = PORT.matcher(Files.readString(server.log()));
        while (port.find()) {
            ports.add(port.group(1));
        }
        for (String each : ports) {
            Matcher link = LINK.matcher(get(each, "/commands"));
            while (link.find()) {
                askCommand(each, link.group(1));
            }
            Matcher metric = TYPE.matcher(get(each, "/metrics"));
            while (metric.find()) {
                types.put("metrics/" + metric.group(1), metric.group(2));
            }
        }
    }

    private String get(String port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(30))
                .build();
        return http.send(request, BodyHandlers.ofString()).body();
    }

    private void askCommand(String port, String name) throws IOException, InterruptedException {
        types.put("command/" + name, "page");
        if (!CHANGING.contains(name)) {
            JsonNode page = CommandRun.JSON.readTree(get(port, "/commands/" + name));
            if (!OF_MACHINE.contains(name)) {
                add(name, page);
            }
        }
    }

    private void add(String path, JsonNode node) {
        if (node.isArray()) {
            types.put(path, "list");
            node.forEach(each -> add(path + "[]", each));
        } else if (node.isObject()) {
            types.put(path, "object");
            node.properties().forEach(field -> {
                String key = field.getKey().replaceAll("\\{.*", "");
                if (!DATA.matcher(key).matches()) {
                    add(path + "/" + key, field.getValue());
                } else if (field.getValue().isContainer()) {
                    add(path + "/*", field.getValue());
                }
            });
        } else if (!node.isNull()) {
            boolean isText = node.isString() && !node.stringValue().equals("NaN");
            types.put(path, isText ? "text" : node.isBoolean() ? "boolean" : "number");
        }
    }

    private void askMntr() throws IOException {
        FourLetterWord.send(server.clientAddress(), "mntr", Clients.SERVING_BOUND)
                .lines()
                .map(line -> line.split("\t", 2))
                .forEach(line -> types.put(
                        "mntr/" + line[0].replaceAll("\\{.*", ""),
                        line[1].matches("-?\\d+(\\.\\d+)?(E-?\\d+)?|NaN") ? "number" : "text"));
    }

    @SuppressWarnings("BanJNDI") // the address is that of a process that this test started
    private void askJmx() throws IOException, AttachNotSupportedException, JMException {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(server.pid()));
        String address = machine.startLocalManagementAgent();
        machine.detach();
        try (JMXConnector connector = JMXConnectorFactory.connect(new JMXServiceURL(address))) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();
            ObjectName all = new ObjectName("org.apache.ZooKeeperService:*");
            // The beans are registered asynchronously. Only a serving role has the tree's bean.
            await().until(() -> beans.queryNames(all, null).toString().contains("InMemoryDataTree"));
            for (ObjectName bean : beans.queryNames(all, null)) {
                String name = bean.getKeyPropertyListString()
                        .replaceAll("name\\d=", "")
                        .replaceAll("_port\\d+|_id\\d+|0x[0-9a-f]+", "")
                        .replaceAll("replica\\.\\d+", "replica");
                Matcher one = CONNECTION.matcher(name);
                if (one.matches()) {
                    types.put("jmx " + one.group(1) + "/" + one.group(2), "beans");
                    continue;
                }
                types.put("jmx " + name, "bean");
                for (MBeanAttributeInfo each : beans.getMBeanInfo(bean).getAttributes()) {
                    types.put("jmx " + name + "/" + each.getName(), each.getType());
                }
                for (MBeanOperationInfo each : beans.getMBeanInfo(bean).getOperations()) {
                    types.put("jmx " + name + "/" + each.getName(), each.getReturnType());
                }
            }
        }
    }
}

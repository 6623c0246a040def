package io.matriarch.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The checks that a part ran, skipped and failed. An exit code of 0 alone does not show that anything was tested. */
final class Evidence {
    long checks;

    /** The unit of the checks, or the line of the log that counts them. */
    String summary = "";

    private final Set<String> classes = new TreeSet<>();
    final Set<String> failed = new TreeSet<>();
    final Set<String> skipped = new TreeSet<>();

    /** Counts the matching lines of a log. If the pattern has a group, the count is the number in its last match. */
    static Evidence ofLog(Path log, Pattern pattern) throws IOException {
        Evidence evidence = new Evidence();
        try (Stream<String> lines = Files.lines(log, ISO_8859_1)) {
            lines.forEach(line -> evidence.add(line, pattern));
        }
        return evidence;
    }

    /** Reads the XML reports of Surefire and Failsafe. */
    static Evidence ofReports(List<Path> reports) throws IOException {
        Evidence evidence = new Evidence();
        XMLInputFactory factory = XMLInputFactory.newFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        for (Path report : reports) {
            try (InputStream input = Files.newInputStream(report)) {
                evidence.add(factory.createXMLStreamReader(input));
            } catch (XMLStreamException truncated) {
                evidence.skipped.add("the unreadable " + report.getFileName());
            }
        }
        if (evidence.checks > 0) {
            evidence.summary = "tests: " + evidence.checks + ", classes: " + evidence.classes.size();
        }
        return evidence;
    }

    private void add(String line, Pattern pattern) {
        Matcher match = pattern.matcher(line);
        if (!match.find()) {
            return;
        }
        if (match.groupCount() == 0) {
            checks++;
            summary = "steps: " + checks;
        } else {
            checks = Long.parseLong(match.group(1).replace(",", ""));
            summary = line.strip().replaceAll("\\s+", " ");
        }
    }

    private void add(XMLStreamReader report) throws XMLStreamException {
        String testClass = "";
        while (report.hasNext()) {
            if (report.next() != XMLStreamConstants.START_ELEMENT) {
                continue;
            }
            switch (report.getLocalName()) {
                case "testcase" -> {
                    testClass = String.valueOf(report.getAttributeValue(null, "classname"))
                            .replaceFirst(".*\\.", "");
                    classes.add(testClass);
                    checks++;
                }
                case "skipped" -> {
                    skipped.add(testClass);
                    checks--;
                }
                case "failure", "error", "flakyFailure", "flakyError" -> failed.add(testClass);
                default -> {}
            }
        }
    }
}

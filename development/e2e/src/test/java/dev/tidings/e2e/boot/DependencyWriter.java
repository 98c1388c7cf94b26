package dev.tidings.e2e.boot;

import dev.tidings.fixtures.Checkout;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.xml.sax.InputSource;

/** Adds what each module brings today to {@code compatibility/dependencies.txt}. {@code scripts/freeze-release} runs it. */
final class DependencyWriter {

    private static final String PREFIX = "tidings-";

    private static final String PASSED_ON = "/project/dependencies/dependency"
            + "[not(optional = 'true' or scope = 'test' or scope = 'provided')]/artifactId";

    private DependencyWriter() {}

    public static void main(String[] arguments) throws Exception {
        var file = Checkout.file("compatibility/dependencies.txt");
        var lines = Files.readAllLines(file);
        var projects = lines.stream()
                .filter(line -> !line.startsWith("#"))
                .map(DependencyWriter::projectOf)
                .toList();
        var reactor = SmallProject.resolve("freeze", projects);

        var updated = new ArrayList<String>();
        for (var line : lines) {
            var words = new TreeSet<String>();
            if (!line.startsWith("#"))
                words.addAll(declaredAmong(reactor.artifactsOf(projectOf(line).name())));
            words.removeAll(List.of(line.split(":? ", -1)));
            updated.add(words.isEmpty() ? line : line + " " + String.join(" ", words));
        }
        Files.write(file, updated);
    }

    private static SmallProject projectOf(String line) {
        return SmallProject.of(null, line.substring(PREFIX.length(), line.indexOf(':')));
    }

    /** Leaves out the dependencies of other libraries, because Tidings cannot promise those. */
    private static Set<String> declaredAmong(List<String> artifacts) throws XPathExpressionException {
        var declared = new TreeSet<String>();
        var xpath = XPathFactory.newInstance().newXPath();
        for (var artifact : artifacts) {
            if (!artifact.startsWith(PREFIX)) continue;
            var pom = Checkout.module(artifact.substring(PREFIX.length())).resolve("pom.xml");
            xpath.evaluateExpression(PASSED_ON, new InputSource(pom.toUri().toString()), XPathNodes.class)
                    .forEach(node -> declared.add(node.getTextContent()));
        }
        declared.retainAll(artifacts);
        return declared;
    }
}

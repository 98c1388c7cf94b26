package dev.tidings.e2e.repository;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Java code of the documentation, copied from sources that compile: the text between {@code // snippet: name} and
 * {@code // end}, below the imports that it uses.
 */
final class Snippets {

    private static final Pattern REGION = Pattern.compile("// snippet: (\\S+)\\n(.*?)// end", Pattern.DOTALL);
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?[\\w.]+\\.(\\w+);$");
    private static final Pattern AFTER_STATIC = Pattern.compile("(import static .*)\\n(import (?!static))");
    private static final Pattern BLOCK =
            Pattern.compile("(<!-- snippet: (\\S+) -->\\n```java\\n)(.*?)```", Pattern.DOTALL);

    private final Map<String, String> byName = new TreeMap<>();

    void addFrom(String source) {
        REGION.matcher(source)
                .results()
                .forEach(region -> byName.put(region.group(1), withImports(region.group(2), source)));
    }

    private static String withImports(String region, String source) {
        // A class that is nested in its test is a file of its own for the reader.
        var code = region.stripIndent().strip().replaceAll("(?m)^static class ", "class ");
        if (code.startsWith("import ")) return code;
        var imports = IMPORT.matcher(source)
                .results()
                .filter(line -> !line.group().contains(".Fleet.")) // stands for the reader's own types
                .filter(each -> uses(code, each.group(1)))
                .map(MatchResult::group)
                .collect(joining("\n"));
        return imports.isEmpty() ? code : AFTER_STATIC.matcher(imports).replaceAll("$1\n\n$2") + "\n\n" + code;
    }

    /** A method of another object may have the name of a static import. */
    private static boolean uses(String code, String name) {
        return Pattern.compile("(?<![.\\w])" + name + "\\b").matcher(code).find();
    }

    /** Returns a page with the present code of its snippets. Unknown names stay as they are. */
    String update(String page) {
        return BLOCK.matcher(page).replaceAll(block -> {
            var code = byName.get(block.group(2));
            var text = code == null ? block.group() : block.group(1) + code + "\n```";
            return Matcher.quoteReplacement(text);
        });
    }

    boolean contains(String name) {
        return byName.containsKey(name);
    }
}

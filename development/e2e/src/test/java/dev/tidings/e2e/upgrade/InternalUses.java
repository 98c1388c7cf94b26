package dev.tidings.e2e.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The rule that tells tests of the public API from all others. The compiler says what each source file uses. */
final class InternalUses {

    /** The entry points that tests call in place of a shell and of Spring Boot, and Kafka's test servers. */
    private static final Pattern ALLOWED =
            Pattern.compile("dev\\.tidings\\.(cli\\.Launcher|spring\\.PropertyDefaults|kafkaserver\\..*)");

    /** Uses that the compiler cannot see: files of the repository, rules about classes, and names in strings. */
    private static final Pattern IN_TEXT = Pattern.compile(
            "Checkout\\.|Path\\.of\\(\"\\.\\.|src/main|target/classes|com\\.tngtech\\.archunit|\"dev\\.tidings[\\w.]*\\.(internal|shop)");

    private final JavacTask compiler;
    private final Trees trees;
    private final Set<String> api;
    private final Map<Path, Set<Path>> users = new HashMap<>();
    private final Map<Path, String> reasons = new TreeMap<>();

    private InternalUses(JavacTask compiler, Set<String> api) {
        this.compiler = compiler;
        this.trees = Trees.instance(compiler);
        this.api = api;
    }

    /**
     * Returns the sources that use more than the public API, also through other sources, each with one such use.
     *
     * @param api the names of the public top-level types
     */
    static Map<Path, String> in(List<Path> sources, String classPath, Set<String> api) throws IOException {
        var javac = ToolProvider.getSystemJavaCompiler();
        try (var files = javac.getStandardFileManager(null, null, UTF_8)) {
            var options = List.of("-proc:none", "-cp", classPath);
            var task = javac.getTask(null, files, null, options, null, files.getJavaFileObjectsFromPaths(sources));
            return new InternalUses((JavacTask) task, api).find();
        }
    }

    private Map<Path, String> find() throws IOException {
        var units = compiler.parse();
        compiler.analyze();
        for (var unit : units) {
            for (var element : elementsIn(unit)) judge(fileOf(unit), element);
            var text = IN_TEXT.matcher(unit.getSourceFile().getCharContent(true));
            if (text.find()) reasons.putIfAbsent(fileOf(unit), text.group());
        }
        List.copyOf(reasons.keySet()).forEach(this::addUsersOf);
        return reasons;
    }

    private Set<Element> elementsIn(CompilationUnitTree unit) {
        var elements = new HashSet<Element>();
        new TreePathScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree == null) return null;
                var element = trees.getElement(new TreePath(getCurrentPath(), tree));
                if (element != null) elements.add(element);
                return super.scan(tree, null);
            }
        }.scan(new TreePath(unit), null);
        return elements;
    }

    private void judge(Path user, Element element) {
        // Elements.getOutermostTypeElement throws for the members of an array.
        TypeElement type = null;
        for (var outer = element; outer != null; outer = outer.getEnclosingElement())
            if (outer instanceof TypeElement enclosing) type = enclosing;
        if (type == null) return;
        var name = type.getQualifiedName().toString();
        var source = trees.getPath(type);
        if (source != null)
            users.computeIfAbsent(fileOf(source.getCompilationUnit()), file -> new HashSet<>())
                    .add(user);
        else if (name.startsWith("dev.tidings.")
                && !ALLOWED.matcher(name).matches()
                && !(api.contains(name) && isVisible(element)))
            reasons.putIfAbsent(user, name + ": " + element.getSimpleName());
    }

    private static boolean isVisible(Element element) {
        var modifiers = element.getModifiers();
        return modifiers.contains(Modifier.PUBLIC) || modifiers.contains(Modifier.PROTECTED);
    }

    private void addUsersOf(Path used) {
        for (var user : users.getOrDefault(used, Set.of()))
            if (reasons.putIfAbsent(user, String.valueOf(used.getFileName())) == null) addUsersOf(user);
    }

    private static Path fileOf(CompilationUnitTree unit) {
        return Path.of(unit.getSourceFile().toUri());
    }
}

package dev.tidings.e2e.repository;

import static dev.tidings.fixtures.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each public type of the library says in its Javadoc what it is. */
class JavadocSummaryTest {

    /** Directories without a Java API. */
    private static final Set<String> PROGRAMS = Set.of("compatibility", "development", "operator", "shop");

    @Test
    void every_public_type_has_a_summary() throws IOException {
        var missing = new ArrayList<String>();
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var sources = compiler.getStandardFileManager(null, null, null)) {
            var library = javaFiles().stream()
                    .filter(file -> file.toString().contains("/src/main/java/dev/tidings/"))
                    .filter(file -> !file.toString().contains("/internal/"))
                    .filter(file ->
                            !PROGRAMS.contains(ROOT.relativize(file).getName(0).toString()))
                    .toList();
            var task = (JavacTask) compiler.getTask(
                    null, sources, null, List.of(), null, sources.getJavaFileObjectsFromPaths(library));
            var docs = DocTrees.instance(task);
            for (var unit : task.parse()) new Summaries(docs, missing).scan(unit, null);
        }
        assertThat(missing).isEmpty();
    }

    private static final class Summaries extends TreePathScanner<@Nullable Void, @Nullable Void> {

        private final DocTrees docs;
        private final List<String> missing;

        private Summaries(DocTrees docs, List<String> missing) {
            this.docs = docs;
            this.missing = missing;
        }

        @Override
        public @Nullable Void visitClass(ClassTree type, @Nullable Void nothing) {
            var comment = docs.getDocCommentTree(getCurrentPath());
            boolean hasSummary = comment != null && !comment.getFirstSentence().isEmpty();
            if (isPublic(getCurrentPath()) && !hasSummary)
                missing.add(nameOf(getCurrentPath().getCompilationUnit()) + " " + type.getSimpleName());
            return super.visitClass(type, null);
        }

        private static boolean isPublic(TreePath path) {
            for (var each = path; each != null; each = each.getParentPath())
                if (each.getLeaf() instanceof ClassTree type
                        && !type.getModifiers().getFlags().contains(Modifier.PUBLIC)) return false;
            return true;
        }

        private static String nameOf(CompilationUnitTree unit) {
            return ROOT.relativize(Path.of(unit.getSourceFile().toUri())).toString();
        }
    }

    private static List<Path> javaFiles() throws IOException {
        var sources = new ArrayList<Path>();
        collect(ROOT, sources);
        return sources.stream().sorted().toList();
    }

    /** Stays out of the build's folders, in which other tests delete files meanwhile. */
    private static void collect(Path directory, List<Path> sources) throws IOException {
        try (var entries = Files.newDirectoryStream(directory)) {
            for (var entry : entries) {
                var name = entry.getFileName().toString();
                if (name.endsWith(".java")) sources.add(entry);
                else if (Files.isDirectory(entry) && !name.matches("\\..*|target|node_modules"))
                    collect(entry, sources);
            }
        }
    }
}

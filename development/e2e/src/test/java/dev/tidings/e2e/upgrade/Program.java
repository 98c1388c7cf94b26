package dev.tidings.e2e.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The classes of a service, followed by the jars that it runs on. */
record Program(Class<?> main, List<String> classPath) {

    private static final Path SOURCES = Path.of("src/test/java/dev/tidings/e2e/upgrade/service");
    private static final Pattern POOL_AND_LOG = Pattern.compile("(HikariCP|logback)-[^/]*\\.jar$");

    static Program current(Class<?> main) {
        return new Program(main, Tools.CLASS_PATH);
    }

    /** Compiles the service against a release. No current class is on its class path. */
    static Program of(Release release, Class<?> main) throws IOException, InterruptedException {
        release.build();
        var directory = Tools.emptied(Path.of("target/rehearsal", release.name()));
        var sources =
                Files.createDirectories(directory.resolve(main.getPackageName().replace('.', '/')));
        for (var source : Tools.files(SOURCES, ".java")) {
            var text = Files.readString(source);
            if (!release.hasAllTransports())
                text = text.replaceAll("(import|if) [^;]*(Kafka|Postgres)Broker[^;]*;", "");
            Files.writeString(
                    sources.resolve(source.getFileName()),
                    release.equals(Release.FIRST) ? withImportsOfTheFirstRelease(text) : text);
        }
        var classPath = new ArrayList<>(List.of(directory.toString()));
        classPath.addAll(release.jars());
        Tools.CLASS_PATH.stream().filter(POOL_AND_LOG.asPredicate()).forEach(classPath::add);
        Tools.compile(List.of(sources.resolve(main.getSimpleName() + ".java")), classPath, directory);
        return new Program(main, classPath);
    }

    private static String withImportsOfTheFirstRelease(String source) {
        return source.replaceAll("import dev\\.tidings\\.(Backoff|Subscription);", "import tidings.consumer.$1;")
                .replaceAll("import dev\\.tidings\\.(?!Tidings;)(\\w+);", "import tidings.messaging.$1;")
                .replaceAll("import dev\\.tidings\\.(?!e2e)", "import tidings.");
    }
}

package dev.tidings.internal.description;

import dev.tidings.internal.store.TrendRecords;
import java.io.IOException;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/** The host and the versions of this process. */
public final class ThisInstance {

    private ThisInstance() {}

    /** Takes the host from the environment, as containers have it, because a look-up could block. */
    public static TrendRecords.Instance named(String name, URI source, List<String> queues) {
        return new TrendRecords.Instance(
                name,
                source,
                System.getenv("HOSTNAME"),
                ThisInstance.class.getPackage().getImplementationVersion(),
                applicationVersion(System.getProperty("java.class.path", "")),
                queues);
    }

    /** Reads the manifest of the jar that {@code java -jar} has started. Returns null for any other class path. */
    static @Nullable String applicationVersion(String classPath) {
        try (var jar = new JarFile(classPath, false)) {
            var manifest = jar.getManifest();
            return manifest == null
                    ? null
                    : manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION);
        } catch (IOException | InvalidPathException e) {
            return null;
        }
    }
}

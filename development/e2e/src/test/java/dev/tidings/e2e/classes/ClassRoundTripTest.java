package dev.tidings.e2e.classes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import dev.tidings.ConfigurationException;
import dev.tidings.json.EventMapper;
import dev.tidings.spi.InvalidMessageException;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** Compiles random classes. Each mapper writes a value, and each mapper reads it. A seed makes one class. */
@Tag("faults")
class ClassRoundTripTest {

    private static final int CLASSES = 40 * Integer.getInteger("tidings.cases", 1);
    private static final long FIRST_SEED = Long.getLong("tidings.seed", 0);

    private static final JsonMapper FIELDS = JsonMapper.builder()
            .disable(MapperFeature.USE_ANNOTATIONS)
            .changeDefaultVisibility(all -> all.withFieldVisibility(Visibility.ANY))
            .build();

    @TempDir
    Path folder;

    @RegisterExtension
    final Warnings warnings = new Warnings();

    private final Map<Mapper, EventMapper> alone = new EnumMap<>(Mapper.class);
    private final List<String> faults = new ArrayList<>();
    private int equal;
    private int refused;
    private int reported;

    /** @param warnings of its start and of its first publish */
    private record Started(
            Mapper mapper, Service service, @Nullable String json, String warnings) {}

    @Test
    void no_value_changes_in_silence_and_none_is_refused_that_the_mappers_keep() throws Exception {
        var samples = LongStream.range(FIRST_SEED, FIRST_SEED + CLASSES)
                .mapToObj(RandomClass::of)
                .toList();
        try (var classes = compiled(samples)) {
            for (var sample : samples) {
                var value = classes.loadClass("Lot$S" + sample.seed())
                        .getMethod("value")
                        .invoke(null);
                var services = started(value);
                for (var writer : services) for (var reader : services) send(sample, value, writer, reader);
            }
        }

        System.out.println("round trips: " + equal + " equal, " + refused + " refused, " + reported + " reported, "
                + faults.size() + " wrong");
        assertThat(faults).isEmpty();
        assertThat(equal).isGreaterThan(refused + reported);
    }

    private List<Started> started(Object value) {
        var all = new ArrayList<Started>();
        for (var mapper : Mapper.values()) {
            warnings.take();
            try {
                var service = Service.publishing(value.getClass(), mapper);
                all.add(new Started(
                        mapper,
                        service,
                        written(service, value),
                        warnings.take().toString()));
            } catch (ConfigurationException e) {
                if (mapper != Mapper.TIDINGS) assertThat(e).hasMessageContaining("ignores");
            }
        }
        return all;
    }

    private static @Nullable String written(Service service, Object value) {
        try {
            return service.write(value);
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("cannot be written as JSON");
            return null;
        }
    }

    private void send(RandomClass sample, Object value, Started writer, Started reader) {
        var json = writer.json();
        if (json == null) return;
        var trip = sample + ", " + writer.mapper() + " to " + reader.mapper() + ": " + json;
        try {
            var read = reader.service().read(json);
            if (areEqual(read, value)) equal++;
            else if (isReported(sample, writer, reader)) reported++;
            else faults.add(trip + " was read as " + FIELDS.writeValueAsString(read));
        } catch (InvalidMessageException | ConfigurationException e) {
            refused++;
            if (readsAlone(reader.mapper(), json, value)) faults.add(trip + " was refused: " + e.getMessage());
        }
    }

    /**
     * A reader cannot see a value that was never written, or one that a converter has changed. If its mapper omits
     * nulls, a field that it cannot set looks like one that it ignores on purpose.
     */
    private static boolean isReported(RandomClass sample, Started writer, Started reader) {
        if (sample.shape() == RandomClass.Shape.LOMBOK_FLUENT
                && writer.warnings().contains("does not read back")) return true;
        return reader.mapper() == Mapper.OWN_SNAKE_CASE && reader.warnings().contains("does not read back");
    }

    private boolean readsAlone(Mapper mapper, String json, Object value) {
        try {
            return areEqual(
                    alone.computeIfAbsent(mapper, Mapper::alone).reader().read(json.getBytes(UTF_8), value.getClass()),
                    value);
        } catch (Exception e) {
            return false;
        }
    }

    private static boolean areEqual(@Nullable Object one, Object other) {
        return FIELDS.writeValueAsString(one).equals(FIELDS.writeValueAsString(other));
    }

    private URLClassLoader compiled(List<RandomClass> samples) throws Exception {
        var source = samples.stream()
                .map(RandomClass::source)
                .collect(joining("\n", RandomClass.IMPORTS + "public class Lot {\n", "}"));
        var file = Files.writeString(folder.resolve("Lot.java"), source);
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> jar.contains("jackson"))
                .collect(joining(File.pathSeparator));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-parameters", "-cp", classPath, file.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }
}

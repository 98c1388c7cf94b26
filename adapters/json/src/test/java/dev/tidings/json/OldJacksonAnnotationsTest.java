package dev.tidings.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Message;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.cfg.PackageVersion;

/** Another library's BOM has chosen the version of {@code jackson-annotations}. */
class OldJacksonAnnotationsTest {

    private static final String REMEDY =
            "Add com.fasterxml.jackson.core:jackson-annotations:2." + (20 + PackageVersion.VERSION.getMinorVersion());
    private static final String NEW_IN_2_21 = "JsonSerializeAs";
    private static final String NEW_IN_2_22 = "JsonApplyView";

    record Sighted(String ship) {}

    /** Runs with the old annotations. */
    public static final class Program implements Function<String, Object> {

        @Override
        public Object apply(String action) {
            var format = CloudEventsJson.format();
            var message = Message.builder("1", URI.create("urn:harbour"), "ship.sighted", new Sighted("Argo"))
                    .time(Instant.EPOCH)
                    .build();
            return switch (action) {
                case "publish" -> format.encode(message);
                case "publish in binary mode" -> format.encodeBinary(message);
                case "store" -> format.encodeData(message.data());
                default ->
                    format.decodeData("{\"ship\":\"Argo\"}", Sighted.class).ship();
            };
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"publish", "publish in binary mode", "store"})
    void a_write_names_the_version_to_add(String action) {
        assertThatThrownBy(() -> runWithout(NEW_IN_2_22, action)).hasMessageContaining(REMEDY);
    }

    @Test
    void a_program_that_only_reads_still_works() throws Exception {
        assertThat(runWithout(NEW_IN_2_22, "read")).isEqualTo("Argo");
    }

    @Test
    void the_start_fails_and_names_the_version_if_jackson_cannot_even_read() {
        assertThatThrownBy(() -> runWithout(NEW_IN_2_21, "read")).hasMessageContaining(REMEDY);
    }

    @SuppressWarnings("unchecked")
    private static Object runWithout(String annotation, String action) throws ReflectiveOperationException {
        var program = new Without(annotation).loadClass(Program.class.getName());
        return ((Function<String, Object>) program.getConstructor().newInstance()).apply(action);
    }

    /** Loads Tidings and Jackson again, without one annotation. */
    private static final class Without extends ClassLoader {

        private final String missing;

        Without(String annotation) {
            super(OldJacksonAnnotationsTest.class.getClassLoader());
            missing = "com.fasterxml.jackson.annotation." + annotation;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (Stream.of("dev.tidings.", "tools.jackson.", "com.fasterxml.").noneMatch(name::startsWith))
                return super.loadClass(name, resolve);
            var loaded = findLoadedClass(name);
            if (loaded != null) return loaded;
            try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null || name.equals(missing)) throw new ClassNotFoundException(name);
                var bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}

package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.ConfigurationException;
import dev.tidings.json.Kinds.Draw;
import dev.tidings.json.Kinds.Kind;
import dev.tidings.json.internal.values.Quoted;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PersonalCipher;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles random records, and sends random values of them along each {@link Route}. A seed makes one record. */
@Tag("faults")
class RoundTripTest {

    private static final int LOTS = Integer.getInteger("tidings.cases", 1);
    private static final long FIRST_SEED = Long.getLong("tidings.seed", 0);
    private static final int TYPES_IN_A_LOT = 150;
    private static final int VALUES_OF_A_TYPE = 8;

    @TempDir
    Path folder;

    /** The first fault of each record, by its source. */
    private final Map<String, String> faults = new TreeMap<>();

    private long equal;
    private long refused;

    private record Sample(long seed, Kind kind, boolean isPersonal) {

        static Sample of(long seed) {
            var random = randomOf(seed);
            return new Sample(seed, Kinds.component(random), random.nextInt(5) == 0);
        }

        String source() {
            var type = kind.source();
            var personal = type.startsWith("java.util.Optional<") ? type : "java.util.Optional<" + type + ">";
            return "@dev.tidings.EventType(\"" + Route.TYPE + "\") public record S" + seed + "(String id, "
                    + (isPersonal ? "@dev.tidings.Personal(of = \"id\") " + personal : type) + " value) {}";
        }

        Record draw(Class<? extends Record> type, Draw draw) throws ReflectiveOperationException {
            var value = kind.values().apply(draw);
            if (isPersonal && !kind.source().startsWith("java.util.Optional<")) {
                draw.mayBeRefused |= kind.source().startsWith("java.util.Optional");
                value = Optional.of(value);
            }
            return type.cast(type.getConstructors()[0].newInstance("ada", draw.orNull(value)));
        }
    }

    /** Neighbouring seeds would begin with similar numbers. */
    private static Random randomOf(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    @Test
    void a_value_is_read_back_equal_or_is_refused_with_its_path() throws Exception {
        for (long lot = 0; lot < LOTS; lot++) {
            var samples = LongStream.range(lot * TYPES_IN_A_LOT, (lot + 1) * TYPES_IN_A_LOT)
                    .mapToObj(each -> Sample.of(FIRST_SEED + each))
                    .toList();
            var format = CloudEventsJson.format().upcasting(Route.UPCASTERS);
            try (var classes = compiled(samples, lot)) {
                for (var sample : samples)
                    tryValues(sample, classes.loadClass("Lot$S" + sample.seed()).asSubclass(Record.class), format);
            }
        }

        System.out.println("round trips: " + equal + " equal, " + refused + " refused");
        assertThat(new ArrayList<>(faults.values())).isEmpty();
        assertThat(equal).isGreaterThan(refused);
    }

    private void tryValues(Sample sample, Class<? extends Record> type, MessageFormat plain)
            throws ReflectiveOperationException {
        var format = sample.isPersonal() ? plain.encrypting(new Base64Cipher()) : plain;
        var hasSubscriber = starts(format, type);
        var random = randomOf(~sample.seed());
        for (int i = 0; i < VALUES_OF_A_TYPE; i++) {
            var draw = new Draw(random);
            var value = sample.draw(type, draw);
            for (var route : Route.values()) {
                if (route == Route.MESSAGE && !hasSubscriber) continue;
                var fault = faultOf(value, route, format, draw.mayBeRefused || !hasSubscriber);
                if (fault == null) continue;
                var told = "seed " + sample.seed() + ", " + route + ": " + sample.source() + " " + fault;
                faults.putIfAbsent(sample.source(), Quoted.bare(value.toString()) + ": " + told);
            }
        }
    }

    private static boolean starts(MessageFormat format, Class<? extends Record> type) {
        try {
            format.requireReadable(MessageTypes.of(type));
            return true;
        } catch (ConfigurationException e) {
            return false;
        }
    }

    private @Nullable String faultOf(Record value, Route route, MessageFormat format, boolean mayBeRefused) {
        byte[] written;
        try {
            written = route.write(format, value);
        } catch (IllegalArgumentException | ConfigurationException e) {
            refused++;
            if (!mayBeRefused) return "is supported, but was refused: " + e.getMessage();
            return String.valueOf(e.getMessage()).contains("$.") ? null : "was refused without a path: " + e;
        }
        try {
            var read = route.read(format, written, value.getClass());
            if (!read.equals(value)) return "was read as " + Quoted.bare(read.toString());
            equal++;
            return null;
        } catch (RuntimeException e) {
            return "was written, but cannot be read: " + e;
        }
    }

    private URLClassLoader compiled(List<Sample> samples, long lot) throws IOException {
        var classes = Files.createDirectory(folder.resolve("lot" + lot));
        var source =
                samples.stream().map(Sample::source).collect(Collectors.joining("\n", "public class Lot {\n", "}"));
        var file = Files.writeString(classes.resolve("Lot.java"), source);
        var classPath = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, file.toString()))
                .isZero();
        return new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
    }

    /** Passes through UTF-8, as the real cipher does. */
    private static final class Base64Cipher implements PersonalCipher {

        private static final String START = MARK + "AQAA";

        @Override
        public String encrypt(String person, String member, String value) {
            return START + Base64.getUrlEncoder().withoutPadding().encodeToString(value.getBytes(UTF_8));
        }

        @Override
        public @Nullable String decrypt(Set<String> neighbours, String member, String encrypted) {
            if (!encrypted.startsWith(START)) return null;
            return new String(Base64.getUrlDecoder().decode(encrypted.substring(START.length())), UTF_8);
        }
    }
}

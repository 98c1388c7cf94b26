package dev.tidings.json;

import dev.tidings.Upcaster;
import dev.tidings.json.internal.values.StoredLimits;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.PersonalCipher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.TokenBuffer;

/** The upcasters of each type, from the oldest version to the latest. Immutable. */
final class Upcasting {

    static final Upcasting NONE = new Upcasting(Map.of(), null);

    private static final Logger log = LoggerFactory.getLogger(CloudEventsJson.class);

    /** The schemas of Tidings end with the version. */
    private static final Pattern SCHEMA = Pattern.compile("urn:tidings:schema:.*:(\\d{1,9}\\.\\d{1,9}\\.\\d{1,9})");

    private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};

    /** Keeps all digits of a number. */
    private static final JsonMapper JSON = JsonMapper.builder(StoredLimits.WIDE)
            .addModule(UntypedNumbers.module())
            .build();

    private final Map<String, Chain> byType;
    private final @Nullable PersonalCipher cipher;

    private record Version(int major, int minor, int patch) implements Comparable<Version> {

        private static final Comparator<Version> ORDER = Comparator.comparingInt(Version::major)
                .thenComparingInt(Version::minor)
                .thenComparingInt(Version::patch);

        /** @param text three numbers */
        static Version of(String text) {
            var numbers = text.split("\\.", -1);
            return new Version(
                    Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]), Integer.parseInt(numbers[2]));
        }

        @Override
        public int compareTo(Version other) {
            return ORDER.compare(this, other);
        }
    }

    /** @param version of the data after this step */
    private record Step(Version version, Upcaster upcaster) {

        static Step of(Upcaster upcaster) {
            return new Step(Version.of(upcaster.version()), upcaster);
        }

        boolean isAfter(Version other) {
            return version.compareTo(other) > 0;
        }
    }

    /**
     * The upcasters of one type, the oldest version first. Caches the remaining steps for each version. Thread-safe.
     */
    private static final class Chain {

        /** Limits the cache, because anybody can send any version. */
        private static final int MOST_KNOWN = 100;

        private final List<Step> steps;
        private final AtomicBoolean hasSeenNoVersion = new AtomicBoolean();
        private final Map<String, List<Step>> bySchema = new ConcurrentHashMap<>();

        Chain(List<Step> steps) {
            this.steps = steps;
        }

        List<Step> after(String dataschema) {
            var known = bySchema.get(dataschema);
            if (known != null) return known;
            var schema = SCHEMA.matcher(dataschema);
            if (!schema.matches()) return List.of();
            var version = Version.of(schema.group(1));
            var left = steps.stream().filter(step -> step.isAfter(version)).toList();
            if (bySchema.size() < MOST_KNOWN) bySchema.put(dataschema, left);
            return left;
        }
    }

    private Upcasting(Map<String, Chain> byType, @Nullable PersonalCipher cipher) {
        this.byType = byType;
        this.cipher = cipher;
    }

    /** Returns a copy that decrypts personal data before the upcasters run. */
    Upcasting decrypting(PersonalCipher with) {
        return new Upcasting(byType, with);
    }

    boolean hasType(String type) {
        return byType.containsKey(type);
    }

    boolean decrypts() {
        return cipher != null;
    }

    Upcasting and(Collection<Upcaster> more) {
        var all = new HashMap<String, List<Step>>();
        byType.forEach((type, chain) -> all.put(type, new ArrayList<>(chain.steps)));
        for (var each : more)
            all.computeIfAbsent(each.type(), type -> new ArrayList<>()).add(Step.of(each));
        var chains = new HashMap<String, Chain>();
        all.forEach((type, steps) -> {
            steps.sort(Comparator.comparing(Step::version));
            chains.put(type, new Chain(List.copyOf(steps)));
        });
        return new Upcasting(Map.copyOf(chains), cipher);
    }

    /**
     * Returns whether the data of a message may have to change.
     *
     * @param dataschema null if it is not known yet
     */
    boolean mayChange(String type, @Nullable String dataschema) {
        return decrypts()
                || (!byType.isEmpty()
                        && byType.containsKey(type)
                        && (dataschema == null || !steps(type, dataschema).isEmpty()));
    }

    /** @param dataschema null if the message has none */
    TokenBuffer upcast(TokenBuffer data, String type, @Nullable String dataschema) {
        var chain = dataschema == null ? byType.get(type) : null;
        if (chain != null && !chain.hasSeenNoVersion.getAndSet(true))
            log.warn(
                    "message has no version, so no upcaster runs for it, type={}; if it may be old, give it the attribute"
                            + " dataschema, or accept it with the header ce_dataschema. This is logged once",
                    type);
        var steps = dataschema == null ? List.<Step>of() : steps(type, dataschema);
        return steps.isEmpty() && !decrypts() ? data : changed(data, type, steps);
    }

    private List<Step> steps(String type, String dataschema) {
        var chain = byType.get(type);
        return chain == null ? List.of() : chain.after(dataschema);
    }

    private TokenBuffer changed(TokenBuffer data, String type, List<Step> steps) {
        try (var parser = data.asParserOnFirstToken(ObjectReadContext.empty())) {
            if (!parser.currentToken().isStructStart()) return data; // the caller reports the fault
            Map<String, Object> object = JSON.readValue(parser, OBJECT);
            if (cipher != null) decrypt(object, cipher);
            for (var step : steps) step.upcaster().change().accept(object);
            var changed = TokenBuffer.forGeneration();
            JSON.writeValue(changed, object);
            return changed;
        } catch (InvalidMessageException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new InvalidMessageException(
                    Reason.INVALID_DATA,
                    "an upcaster of " + type + " failed (" + e.getClass().getSimpleName() + ")");
        }
    }

    /** Decrypts the values. A value without a key stays encrypted. */
    private static void decrypt(Map<String, Object> object, PersonalCipher cipher) {
        var texts = object.values().stream()
                .filter(value -> value instanceof String || value instanceof Number)
                .map(Object::toString)
                .collect(Collectors.toSet());
        object.replaceAll((name, value) -> {
            var plain = value instanceof String text ? cipher.decrypt(texts, name, text) : null;
            var found = plain == null ? value : JSON.readValue(plain, Object.class);
            decryptWithin(found, cipher);
            return found;
        });
    }

    @SuppressWarnings("unchecked") // names in JSON are texts
    private static void decryptWithin(@Nullable Object value, PersonalCipher cipher) {
        if (value instanceof Map<?, ?> object) decrypt((Map<String, Object>) object, cipher);
        else if (value instanceof List<?> list) list.forEach(element -> decryptWithin(element, cipher));
    }
}

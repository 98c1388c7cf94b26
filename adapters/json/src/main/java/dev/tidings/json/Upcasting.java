package dev.tidings.json;

import dev.tidings.Upcaster;
import dev.tidings.Upcaster.Unversioned;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.TokenBuffer;

/** The upcasters of each type, from the oldest version to the latest. Immutable. */
final class Upcasting {

    static final Upcasting NONE = new Upcasting(Map.of(), null);

    /** The schemas of Tidings end with the version. */
    private static final Pattern SCHEMA = Pattern.compile("urn:tidings:schema:.*:(\\d{1,9}\\.\\d{1,9}\\.\\d{1,9})");

    private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};

    /** Keeps all digits of a number. */
    static final JsonMapper JSON = JsonMapper.builder(StoredLimits.WIDE)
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

    /**
     * @param version of the data after this step
     * @param isInDoubt whether the data may have had this change
     */
    private record Step(Version version, Upcaster upcaster, boolean isInDoubt) {

        static Step of(Upcaster upcaster) {
            return new Step(Version.of(upcaster.version()), upcaster, false);
        }

        void applyTo(Map<String, Object> data) {
            if (!isInDoubt) upcaster.change().accept(data);
            else if (wouldChange(data))
                throw new InvalidMessageException(
                        Reason.INVALID_DATA,
                        "it has no version, and the upcaster to " + upcaster.version()
                                + " would change it. Let its sender"
                                + " set dataschema, or call unversioned(OLDER) or unversioned(CURRENT) on the upcaster");
        }

        private boolean wouldChange(Map<String, Object> data) {
            var before = JSON.writeValueAsString(data);
            var copy = JSON.readValue(before, OBJECT);
            try {
                upcaster.change().accept(copy);
                return !JSON.readTree(JSON.writeValueAsString(copy)).equals(JSON.readTree(before));
            } catch (RuntimeException e) {
                return true;
            }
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
        private final Map<String, List<Step>> bySchema = new ConcurrentHashMap<>();

        Chain(List<Step> steps) {
            this.steps = steps;
        }

        List<Step> after(@Nullable String dataschema) {
            if (dataschema == null) return withoutVersion();
            var known = bySchema.get(dataschema);
            if (known != null) return known;
            var schema = SCHEMA.matcher(dataschema);
            if (!schema.matches()) return withoutVersion();
            var version = Version.of(schema.group(1));
            var left = steps.stream().filter(step -> step.isAfter(version)).toList();
            if (bySchema.size() < MOST_KNOWN) bySchema.put(dataschema, left);
            return left;
        }

        private List<Step> withoutVersion() {
            return steps.stream()
                    .filter(step -> step.upcaster().unversioned() != Unversioned.CURRENT)
                    .map(step -> new Step(
                            step.version(), step.upcaster(), step.upcaster().unversioned() == Unversioned.UNKNOWN))
                    .toList();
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
        var steps = steps(type, dataschema);
        // An upcaster cannot change data that is an array, so no doubt is left.
        if (data.firstToken() == JsonToken.START_ARRAY)
            steps = steps.stream().filter(step -> !step.isInDoubt()).toList();
        return steps.isEmpty() && !decrypts() ? data : changed(data, type, steps);
    }

    private List<Step> steps(String type, @Nullable String dataschema) {
        var chain = byType.get(type);
        return chain == null ? List.of() : chain.after(dataschema);
    }

    private TokenBuffer changed(TokenBuffer data, String type, List<Step> steps) {
        try (var parser = data.asParserOnFirstToken(ObjectReadContext.empty())) {
            if (!parser.currentToken().isStructStart()) return data; // the caller reports the fault
            Map<String, Object> object = JSON.readValue(parser, OBJECT);
            if (cipher != null) decrypt(object, cipher);
            int conflicts = steps.isEmpty() ? 0 : TwinNames.conflictsIn(object);
            for (var step : steps) step.applyTo(object);
            if (!steps.isEmpty() && TwinNames.conflictsIn(object) > conflicts)
                throw new InvalidMessageException(
                        Reason.INVALID_DATA,
                        "an upcaster of " + type
                                + " adds a member that the data has in its other spelling, with another"
                                + " value. Let it look for camelCase and snake_case, and keep only one");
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

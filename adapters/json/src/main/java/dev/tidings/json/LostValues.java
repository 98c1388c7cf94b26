package dev.tidings.json;

import static dev.tidings.json.ClassField.isEmpty;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds a value that a mapper has skipped, although the class has a field for it. Thread-safe.
 *
 * <p>Only the mapper knows its aliases, mix-ins and conversions. So if a field does not plainly hold the value of its
 * member, the mapper reads that object again: without the member, and with other spellings of its name.
 */
final class LostValues {

    private static final Logger log = LoggerFactory.getLogger(CloudEventsJson.class);

    /** A member is trusted after this many trials without a loss. */
    private static final int TRIALS = 8;

    private final EventMapper mapper;
    private final JsonMapper plain;
    private final Map<Member, Integer> passed = new ConcurrentHashMap<>();
    private final Set<Member> losing = ConcurrentHashMap.newKeySet();
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private final EmptyEvents empty;

    private record Member(Class<?> owner, String name) {}

    LostValues(EventMapper mapper, JsonFactory factory) {
        this.mapper = mapper;
        this.plain = JsonMapper.builder(factory)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .build();
        this.empty = new EmptyEvents(mapper, plain, this);
    }

    /** Returns why the message of an event must be refused, or null. It names the remedy, but no value or key of a map. */
    @Nullable
    String check(Object event, byte[] json) {
        try {
            var given = plain.readValue(json, Object.class);
            var loss = below(event, given);
            return loss != null ? loss : empty.refusalOf(event, given);
        } catch (RuntimeException e) {
            return null; // the application's mapper has accepted this JSON, and nothing shows a loss
        }
    }

    private @Nullable String below(@Nullable Object read, @Nullable Object json) {
        if (read instanceof Object[] array) return below(Arrays.asList(array), json);
        if (read instanceof Collection<?> all && json instanceof List<?> elements) {
            var given = elements.iterator();
            return first(all, each -> given.hasNext() ? below(each, given.next()) : null);
        }
        if (read == null || !(json instanceof Map<?, ?> members)) return null;
        return read instanceof Map<?, ?> all
                ? first(all.entrySet(), each -> below(each.getValue(), members.get(String.valueOf(each.getKey()))))
                : first(members.keySet(), name -> ofMember(read, members, (String) name));
    }

    private static <T extends @Nullable Object> @Nullable String first(
            Collection<T> parts, Function<T, @Nullable String> lossOf) {
        for (var each : parts) {
            var loss = lossOf.apply(each);
            if (loss != null) return loss;
        }
        return null;
    }

    private @Nullable String ofMember(Object owner, Map<?, ?> members, String name) {
        var field = ClassField.of(owner.getClass()).get(name);
        var given = members.get(name);
        if (field == null) return given instanceof List<?> list && !list.isEmpty() ? ofGetter(owner, name) : null;
        var value = field.in(owner);
        if (given == null || holds(value, given)) return null;
        var loss = field.spellings().stream().filter(members::containsKey).count() > 1
                ? null
                : tried(owner, name, () -> new Trial(owner, field, members, name).loss());
        return loss != null ? loss : below(value, given);
    }

    private @Nullable String tried(Object owner, String name, Supplier<@Nullable String> trial) {
        var member = new Member(owner.getClass(), name);
        if (passed.getOrDefault(member, 0) >= TRIALS && !losing.contains(member)) return null;
        var loss = trial.get();
        if (loss == null) passed.merge(member, 1, Integer::sum);
        else losing.add(member);
        return loss;
    }

    /** Jackson 2 fills a list through its getter, whatever the name of its field. Jackson 3 does not. */
    private @Nullable String ofGetter(Object owner, String name) {
        var getter = "get" + name.replace("_", "");
        for (var method : owner.getClass().getMethods())
            if (method.getName().equalsIgnoreCase(getter)
                    && !ClassField.ignoredBy(owner.getClass()).contains(name))
                return tried(
                        owner,
                        method.getName(),
                        () -> writesNoElement(owner, name)
                                ? notSet(owner.getClass().getName() + "." + name, name)
                                : null);
        return null;
    }

    private boolean writesNoElement(Object owner, String name) {
        try {
            return written(owner).get(name) instanceof List<?> list && list.isEmpty();
        } catch (Exception e) {
            return false; // the class is only read
        }
    }

    private static String notSet(String property, String name) {
        return property + " does not get its value, because the mapper writes " + name + " but does not set it. Add"
                + " @JsonProperty(\"" + name
                + "\") to the field, or to its builder's method. If you do not need it, add"
                + " @JsonIgnoreProperties(value = \"" + name + "\", allowGetters = true) to the class";
    }

    private Map<?, ?> written(Object owner) throws Exception {
        return plain.readValue(mapper.writer().write(owner), Map.class);
    }

    private static boolean holds(@Nullable Object value, Object json) {
        if (isEmpty(value)) return isEmpty(json);
        boolean isPlain =
                value instanceof String || value instanceof Number || value instanceof Boolean || value instanceof Enum;
        return isPlain && String.valueOf(value).equals(json.toString());
    }

    /** Returns whether the values are equal, or the mapper writes them alike. */
    boolean areSame(@Nullable Object one, @Nullable Object other) throws Exception {
        if (Objects.deepEquals(one, other)) return true;
        return one != null
                && other != null
                && Arrays.equals(mapper.writer().write(one), mapper.writer().write(other));
    }

    /** Logs each field once. */
    void report(ClassField field) {
        if (reported.add(field.toString()))
            log.warn(
                    "event class does not read back, property={}; a subscriber with this class and mapper gets another value."
                            + " Check its accessors and its type, or mark it with @JsonIgnore",
                    field);
    }

    /** Experiments with one member of one object. */
    private final class Trial {

        private final Object owner;
        private final ClassField field;
        private final Map<?, ?> members;
        private final String name;

        Trial(Object owner, ClassField field, Map<?, ?> members, String name) {
            this.owner = owner;
            this.field = field;
            this.members = members;
            this.name = name;
        }

        @Nullable
        String loss() {
            try {
                return isSkipped() ? ofSkipped() : null;
            } catch (Exception e) {
                return null; // the mapper needs the member, or cannot read this part alone
            }
        }

        /** Returns whether the field has its default, which may be new each time, as a random id is. */
        private boolean isSkipped() throws Exception {
            var first = valueAs(name);
            var without = field.in(read(null, null));
            if (areSame(first, valueAs(name)) && !(areSame(first, without) && areSame(first, field.in(owner))))
                return false;
            // A mapper that turns the value into the default still fails at a value of the wrong kind.
            read(name, List.of(List.of(List.of())));
            return !isKeptElsewhere();
        }

        /** A class may collect unknown members in a map. */
        private boolean isKeptElsewhere() {
            return ClassField.of(owner.getClass()).values().stream()
                    .anyMatch(each -> each.in(owner) instanceof Map<?, ?> map && map.containsKey(name));
        }

        private @Nullable String ofSkipped() throws Exception {
            for (var spelling : field.spellings())
                if (isReadAs(spelling))
                    return field + " does not get its value: the JSON has " + name + ", but the mapper reads "
                            + spelling
                            + ". Add @JsonAlias(\"" + name + "\"), or @JsonIgnoreProperties(\"" + name
                            + "\") if you do not need it";
            var value = field.in(owner);
            var written = written(owner);
            var shown = field.spellings().stream().filter(written::containsKey).findFirst();
            // The mapper has another name for it. This value may equal the default, but the next one need not.
            if (shown.isPresent() && !shown.get().equals(name)) losing.add(new Member(owner.getClass(), name));
            if (shown.isPresent() && Objects.equals(written.get(shown.get()), members.get(name))) return null;
            // Any other value may be meant: a constant, or the result of other fields.
            boolean isUnset = isEmpty(value)
                    || ((value instanceof UUID || value instanceof String) && !areSame(value, valueAs(name)));
            if (isUnset && shown.isPresent() && !field.mayBeConverted()) return notSet(field.toString(), shown.get());
            report(field);
            return null;
        }

        /** Reads twice, because a default may be random or come from the clock. */
        private boolean isReadAs(String spelling) throws Exception {
            Object first;
            try {
                first = valueAs(spelling);
            } catch (Exception unfit) {
                read("tidings:unknown", true); // fails too if the mapper merely refuses unknown members
                return true;
            }
            return !areSame(first, valueAs(name)) && areSame(first, valueAs(spelling));
        }

        private @Nullable Object valueAs(String spelling) throws Exception {
            return field.in(read(spelling, members.get(name)));
        }

        /** Reads the object with another member in the place of this one, or with none. */
        private @Nullable Object read(@Nullable String otherName, @Nullable Object value) throws Exception {
            var changed = new LinkedHashMap<Object, @Nullable Object>(members);
            changed.remove(name);
            if (otherName != null) changed.put(otherName, value);
            return mapper.reader().read(plain.writeValueAsBytes(changed), owner.getClass());
        }
    }
}

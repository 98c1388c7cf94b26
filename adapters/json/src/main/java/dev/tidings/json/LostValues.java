package dev.tidings.json;

import static dev.tidings.json.ClassField.isEmpty;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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
 *
 * <p>A loss is only reported, because a handler may not need it. A message is refused if the mapper has other names
 * for its members and gets none of its values: the handler would have an empty object.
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
    private final Map<Member, Loss> known = new ConcurrentHashMap<>();

    private final Map<Class<?>, Boolean> getsValues = new ConcurrentHashMap<>();

    /** The classes that have got values, but later an envelope. */
    private final Set<Class<?>> wrapped = ConcurrentHashMap.newKeySet();

    private record Member(Class<?> owner, String name) {}

    /** @param text has the remedy, and neither a value nor a key of a map */
    private record Loss(ClassField field, String text, boolean hasOtherName) {}

    LostValues(EventMapper mapper, JsonFactory factory) {
        this.mapper = mapper;
        this.plain = JsonMapper.builder(factory)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .build();
    }

    /** Reports the lost values of an event. Returns why its message must be refused, or null. */
    @Nullable
    String check(Object event, byte[] json) {
        try {
            var given = plain.readValue(json, Object.class);
            var refusal = new Search(true).refusalOf(event, given);
            watchForEmpty(event, given);
            return refusal == null ? null : new Search(false).refusalOf(event, given);
        } catch (RuntimeException e) {
            return null; // the application's mapper has accepted this JSON, and nothing shows a loss
        }
    }

    /** An envelope around the data has none of a class's names. So may one message, if all fields are optional. */
    private void watchForEmpty(Object event, @Nullable Object json) {
        var type = event.getClass();
        var fields = ClassField.of(type);
        if (Boolean.TRUE.equals(getsValues.get(type))) {
            if (isEnvelope(json, fields.keySet()) && !hasValueOfMessage(event) && wrapped.add(type))
                log.warn("{}", getsNoValue(type));
            return;
        }
        if (fields.isEmpty() || valuesIn(json) == 0) return;
        if (!(json instanceof Map<?, ?> members)
                || members.keySet().stream().anyMatch(fields::containsKey)
                || reported.stream().anyMatch(property -> property.startsWith(type.getName() + "."))
                || hasValueOfMessage(event)) getsValues.put(type, true);
        else if (getsValues.putIfAbsent(type, false) == null) log.warn("{}", getsNoValue(type));
    }

    /** Returns whether the names of a class are missing in an object, but stand in one of its members. */
    private static boolean isEnvelope(@Nullable Object json, Set<String> names) {
        return json instanceof Map<?, ?> members
                && Collections.disjoint(members.keySet(), names)
                && members.values().stream().anyMatch(each -> hasAnyOf(names, each));
    }

    private static boolean hasAnyOf(Set<String> names, @Nullable Object json) {
        if (json instanceof String text) return names.stream().anyMatch(name -> text.contains('"' + name + '"'));
        return json instanceof Map<?, ?> members
                && (!Collections.disjoint(members.keySet(), names)
                        || members.values().stream().anyMatch(each -> hasAnyOf(names, each)));
    }

    private boolean hasValueOfMessage(Object event) {
        try {
            var blank = mapper.reader().read(new byte[] {'{', '}'}, event.getClass());
            var other = mapper.reader().read(new byte[] {'{', '}'}, event.getClass());
            for (var field : ClassField.of(event.getClass()).values())
                if (areSame(field.in(blank), field.in(other)) && !areSame(field.in(blank), field.in(event)))
                    return true;
            return false;
        } catch (Exception e) {
            return true; // the mapper needs a member, so it has got one
        }
    }

    private static String getsNoValue(Class<?> type) {
        return "Handlers get an empty " + type.getName() + ", because its messages have none of its fields."
                + " If the data is inside an envelope, such as that of SNS or Debezium, unwrap it";
    }

    List<Trouble> troubles() {
        var ofFields = known.values().stream()
                .map(loss -> TroubleKind.RISKY_SETUP.at(loss.field().toString(), 1, loss.text()));
        var ofClasses = getsValues.entrySet().stream()
                .filter(each -> !each.getValue() || wrapped.contains(each.getKey()))
                .map(each -> TroubleKind.RISKY_SETUP.at(each.getKey().getName(), 1, getsNoValue(each.getKey())));
        return Stream.concat(ofFields, ofClasses).distinct().toList();
    }

    private static int valuesIn(@Nullable Object json) {
        return switch (json) {
            case null -> 0;
            case Map<?, ?> members -> valuesIn(members.values());
            case Collection<?> all ->
                all.stream().mapToInt(LostValues::valuesIn).sum();
            default -> 1;
        };
    }

    /** Compares one event with its JSON. */
    private final class Search {

        private final boolean trustsKnown;
        private int lostValues;
        private @Nullable Loss byName;

        /** @param trustsKnown spares the trials of a member that was lost before, although its value may be the default */
        Search(boolean trustsKnown) {
            this.trustsKnown = trustsKnown;
        }

        @Nullable
        String refusalOf(Object event, @Nullable Object json) {
            below(event, json);
            return byName != null && lostValues == valuesIn(json) ? byName.text() : null;
        }

        private void below(@Nullable Object read, @Nullable Object json) {
            if (read instanceof Object[] array) {
                below(Arrays.asList(array), json);
            } else if (read instanceof Collection<?> all && json instanceof List<?> elements) {
                var given = elements.iterator();
                for (var each : all) if (given.hasNext()) below(each, given.next());
            } else if (read instanceof Map<?, ?> all && json instanceof Map<?, ?> members) {
                for (var each : all.entrySet()) below(each.getValue(), members.get(String.valueOf(each.getKey())));
            } else if (read != null && json instanceof Map<?, ?> members) {
                for (var name : members.keySet()) ofMember(read, members, (String) name);
            }
        }

        private void ofMember(Object owner, Map<?, ?> members, String name) {
            var field = ClassField.of(owner.getClass()).get(name);
            var given = members.get(name);
            if (field == null && given instanceof List<?> list && !list.isEmpty()) checkGetter(owner, name);
            if (field == null || given == null) return;
            var value = field.in(owner);
            if (holds(value, given)) return;
            var loss = lossOf(owner, field, members, name);
            if (loss == null) {
                below(value, given);
                return;
            }
            lostValues += valuesIn(given);
            if (byName == null && loss.hasOtherName()) byName = loss;
        }

        private @Nullable Loss lossOf(Object owner, ClassField field, Map<?, ?> members, String name) {
            var member = new Member(owner.getClass(), name);
            if (passed.getOrDefault(member, 0) >= TRIALS && !losing.contains(member)) return null;
            if (field.spellings().stream().filter(members::containsKey).count() > 1) return null;
            if (trustsKnown && known.containsKey(member)) return known.get(member);
            var loss = new Trial(owner, field, members, name).loss();
            if (loss == null) {
                passed.merge(member, 1, Integer::sum);
                return null;
            }
            losing.add(member);
            if (known.putIfAbsent(member, loss) == null) log.warn("the mapper loses a value: {}", loss.text());
            return loss;
        }
    }

    /** Jackson 2 fills a list through its getter, whatever the name of its field. Jackson 3 does not. */
    private void checkGetter(Object owner, String name) {
        var getter = "get" + name.replace("_", "");
        for (var method : owner.getClass().getMethods()) {
            if (!method.getName().equalsIgnoreCase(getter)) continue;
            if (passed.merge(new Member(owner.getClass(), method.getName()), 1, Integer::sum) > TRIALS) return;
            try {
                if (written(owner).get(name) instanceof List<?> list && list.isEmpty())
                    report(owner.getClass().getName() + "." + name);
            } catch (Exception e) {
                return; // the class is only read
            }
        }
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
        report(field.toString());
    }

    private void report(String property) {
        if (reported.add(property))
            log.warn(
                    "event class does not read back, property={}; a subscriber with this class and mapper gets another value."
                            + " Check its accessors and its type, or mark it with @JsonIgnore",
                    property);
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
        Loss loss() {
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

        private @Nullable Loss ofSkipped() throws Exception {
            for (var spelling : field.spellings())
                if (isReadAs(spelling))
                    return new Loss(
                            field,
                            field + " does not get its value: the JSON has " + name + ", but the mapper reads "
                                    + spelling
                                    + ". Add @JsonAlias(\"" + name + "\"), or @JsonIgnoreProperties(\"" + name
                                    + "\") if you do not need it",
                            true);
            var value = field.in(owner);
            var written = written(owner);
            var shown = field.spellings().stream().filter(written::containsKey).findFirst();
            // The mapper has another name for it. This value may equal the default, but the next one need not.
            if (shown.isPresent() && !shown.get().equals(name)) losing.add(new Member(owner.getClass(), name));
            if (shown.isPresent() && Objects.equals(written.get(shown.get()), members.get(name))) return null;
            // Any other value may be meant: a constant, or the result of other fields.
            boolean isUnset = isEmpty(value)
                    || ((value instanceof UUID || value instanceof String) && !areSame(value, valueAs(name)));
            if (isUnset && shown.isPresent() && !field.mayBeConverted())
                return new Loss(
                        field,
                        field + " does not get its value, because the mapper writes " + shown.get()
                                + " but does not set it." + " Add @JsonProperty(\"" + shown.get()
                                + "\") to the field, or to its builder's method",
                        false);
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

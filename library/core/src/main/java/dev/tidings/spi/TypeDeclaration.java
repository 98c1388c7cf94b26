package dev.tidings.spi;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ConfigurationException;
import dev.tidings.Correlation;
import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.ShortForm;
import dev.tidings.Subject;
import dev.tidings.internal.records.Marks;
import dev.tidings.internal.records.RecordAdvice;
import dev.tidings.internal.text.KeyText;
import dev.tidings.internal.text.Placeholders;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and checks the declaration of a message type: an annotation, or an {@link EventClass}. */
final class TypeDeclaration {

    /** At least two segments, so that the first can name the exchange. */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*(\\.[a-z0-9][a-z0-9-]*)+");

    private static final Pattern MAJOR_IN_NAME = Pattern.compile(".*\\.v([0-9]+)");

    /** <a href="https://semver.org">Semantic versioning</a> without pre-release and build parts. */
    private static final Pattern VERSION = Pattern.compile("(0|[1-9]\\d*)\\.(0|[1-9]\\d*)\\.(0|[1-9]\\d*)");

    /** AMQP's short strings hold 255 bytes. The rest is for suffixes of queues and exchanges. */
    private static final int LONGEST_NAME = 200;

    /** The default exchange of the annotations, which is no valid name. */
    private static final String BY_NAME = "(by name)";

    /** Reads each class once, because a new accessor for the subject is slow at first. */
    private static final ClassValue<MessageType> READ = new ClassValue<>() {
        @Override
        protected MessageType computeValue(Class<?> dataClass) {
            return of(dataClass).checked(dataOf(dataClass), UnaryOperator.identity());
        }
    };

    private final Class<?> dataClass;
    private final MessageType.Kind kind;
    private final String name;
    private final String version;
    private final MessageType.Route route;

    private TypeDeclaration(
            Class<?> dataClass, MessageType.Kind kind, String name, String version, MessageType.Route route) {
        this.dataClass = dataClass;
        this.kind = kind;
        this.name = name;
        this.version = version;
        this.route = route;
    }

    static MessageType read(Class<?> dataClass, UnaryOperator<String> placeholders) {
        var type = READ.get(dataClass);
        boolean isFixed = !Placeholders.areIn(type.exchanges() + type.routingKey() + type.headers());
        return isFixed ? type : of(dataClass).checked(dataOf(dataClass), placeholders);
    }

    static MessageType read(EventClass<?> declared, UnaryOperator<String> placeholders) {
        var type = declared.type();
        UnmarkedClass.require(type);
        var route = new MessageType.Route(
                Objects.requireNonNullElse(declared.exchange(), BY_NAME),
                declared.otherExchanges(),
                declared.routingKey(),
                false,
                DeclaredHeaders.of(declared));
        return new TypeDeclaration(type, MessageType.Kind.EVENT, declared.name(), declared.version(), route)
                .checked(
                        new MessageType.Data(
                                type, true, declared.declaresSubject(), true, declared::subjectOf, declared.codec()),
                        placeholders);
    }

    private static TypeDeclaration of(Class<?> dataClass) {
        if (dataClass == Void.class)
            throw invalid(
                    dataClass,
                    "is no reply. Send a Command<Void>, and handle it with on(…) or @Subscribe. For answer(…), a request"
                            + " or a saga, give the command a reply: a record with @ReplyType");
        if (!dataClass.isRecord())
            throw invalid(
                    dataClass,
                    "is not a record; a message type must be one" + RecordAdvice.on(dataClass)
                            + RecordAdvice.orEventClass(dataClass));
        var event = dataClass.getAnnotation(EventType.class);
        var command = dataClass.getAnnotation(CommandType.class);
        var reply = dataClass.getAnnotation(ReplyType.class);
        if (Stream.of(event, command, reply).filter(Objects::nonNull).count() > 1)
            throw invalid(dataClass, "has more than one of @EventType, @CommandType and @ReplyType; keep one");
        if (event != null) {
            boolean isRequired = event.subscribers() == EventType.Subscribers.REQUIRED;
            var route = routeOf(dataClass, event.value(), event.exchange(), event.routingKey(), isRequired);
            return new TypeDeclaration(dataClass, MessageType.Kind.EVENT, event.value(), event.version(), route);
        }
        if (command != null) {
            var route = routeOf(dataClass, command.value(), command.exchange(), command.routingKey(), true);
            return new TypeDeclaration(dataClass, MessageType.Kind.COMMAND, command.value(), command.version(), route);
        }
        if (reply == null)
            throw invalid(
                    dataClass,
                    "has none of @EventType, @CommandType and @ReplyType; add one"
                            + RecordAdvice.orEventClass(dataClass));
        var route = routeOf(dataClass, reply.value(), BY_NAME, "", true);
        return new TypeDeclaration(dataClass, MessageType.Kind.REPLY, reply.value(), reply.version(), route);
    }

    /** An empty exchange without a routing key names no queue, so it means the default. */
    private static MessageType.Route routeOf(
            Class<?> record, String name, String exchange, String key, boolean isRequired) {
        var event = record.getAnnotation(EventType.class);
        return new MessageType.Route(
                exchange.isEmpty() && key.isEmpty() ? BY_NAME : exchange,
                event == null ? List.of() : List.of(event.otherExchanges()),
                key.isEmpty() ? name : key,
                isRequired,
                DeclaredHeaders.of(record));
    }

    private static MessageType.Data dataOf(Class<?> record) {
        ImmutableData.require(record);
        var accessor = subjectAccessor(record);
        return new MessageType.Data(
                record,
                false,
                accessor != null,
                Arrays.stream(record.getRecordComponents())
                        .map(each -> Marks.of(each, Subject.class))
                        .allMatch(mark -> mark == null || mark.ordered()),
                data -> {
                    try {
                        return accessor == null ? null : accessor.invoke(data);
                    } catch (ReflectiveOperationException e) {
                        throw new ConfigurationException("Cannot read the @Subject of " + record.getName(), e);
                    }
                },
                null);
    }

    private MessageType checked(MessageType.Data data, UnaryOperator<String> placeholders) {
        if (kind == MessageType.Kind.COMMAND && !Command.class.isAssignableFrom(dataClass))
            throw invalid(dataClass, "has @CommandType but does not implement Command");
        if (!NAME.matcher(name).matches() || name.length() > LONGEST_NAME)
            throw invalid(
                    dataClass,
                    "has the malformed type name '" + name + "'; a name is lower-case segments of letters, digits and "
                            + "dashes, at least two, separated by dots: user.created");
        if (route.headers() != null && dataClass.isAnnotationPresent(ShortForm.class))
            throw invalid(dataClass, "has both @BinaryMode and @ShortForm; keep one");
        var fullVersion = checkedVersion();
        try {
            return new MessageType(name, fullVersion, kind, checkedRoute(placeholders), data);
        } catch (IllegalArgumentException e) {
            throw invalid(dataClass, "has an unresolved placeholder: " + e.getMessage());
        }
    }

    private MessageType.Route checkedRoute(UnaryOperator<String> placeholders) {
        var exchange = route.exchange().equals(BY_NAME)
                ? kind.exchangeFor(name)
                : checkedLength("exchange", placeholders.apply(route.exchange()));
        var key = checkedLength("routing key", placeholders.apply(route.key()));
        if (exchange.isEmpty() && key.isEmpty())
            throw invalid(
                    dataClass,
                    "has neither an exchange nor a routing key; set the name of its queue as the routing key");
        var others = route.others().stream()
                .map(each -> checkedLength("exchange", placeholders.apply(each)))
                .toList();
        if (others.contains("") || (exchange.isEmpty() && !others.isEmpty()))
            throw invalid(dataClass, "has several exchanges, and one is empty; give each a name");
        var declared = route.headers();
        var headers = declared == null ? null : DeclaredHeaders.resolved(declared, placeholders);
        return new MessageType.Route(exchange, others, key, route.isRequired() || exchange.isEmpty(), headers);
    }

    private String checkedVersion() {
        var major = majorInName();
        if (major == 0 || major == 1)
            throw invalid(dataClass, "has the type name '" + name + "'; a name has a major version only from v2 on");
        var expected = major < 0 ? 1 : major;
        if (version.isEmpty()) return expected + ".0.0";
        var given = VERSION.matcher(version);
        if (!given.matches())
            throw invalid(dataClass, "has the malformed version '" + version + "'; a version is like 1.2.0");
        if (!given.group(1).equals(Integer.toString(expected)))
            throw invalid(
                    dataClass,
                    "has version " + version + " but the type name '" + name + "'; a breaking change needs the name '"
                            + withoutMajor(name) + ".v" + given.group(1) + "'");
        return version;
    }

    private int majorInName() {
        var inName = MAJOR_IN_NAME.matcher(name);
        if (!inName.matches()) return -1;
        var digits = inName.group(1);
        return digits.length() > 6 ? 0 : Integer.parseInt(digits);
    }

    static String withoutMajor(String name) {
        var inName = MAJOR_IN_NAME.matcher(name);
        return inName.matches() ? name.substring(0, name.lastIndexOf('.')) : name;
    }

    private String checkedLength(String what, String value) {
        if (value.length() > LONGEST_NAME || !(value.isEmpty() || Correlation.isValidId(value)))
            throw invalid(dataClass, "has the malformed " + what + " '" + value + "'");
        return value;
    }

    private static @Nullable Method subjectAccessor(Class<?> dataClass) {
        RecordComponent found = null;
        for (var component : dataClass.getRecordComponents()) {
            if (!Marks.has(component, Subject.class)) continue;
            if (found != null)
                throw invalid(
                        dataClass,
                        "marks both " + found.getName() + " and " + component.getName() + " with @Subject; keep one");
            found = component;
        }
        if (found == null) return null;
        // Two subjects with the same text only wait for each other.
        var fault = KeyText.faultOf(found.getGenericType(), true);
        if (fault != null) throw invalid(dataClass, "has the unfit @Subject " + found.getName() + ": " + fault);
        var accessor = found.getAccessor();
        accessor.setAccessible(true);
        return accessor;
    }

    private static ConfigurationException invalid(Class<?> dataClass, String what) {
        return new ConfigurationException(dataClass.getName() + " " + what + ".");
    }
}

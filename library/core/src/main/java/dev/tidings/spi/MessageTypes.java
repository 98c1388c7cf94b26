package dev.tidings.spi;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ConfigurationException;
import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.internal.text.Advice;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The message types of an application, by name and by class. Immutable.
 *
 * <p>A received name can only select one of these types. It never names a class to load.
 */
public final class MessageTypes {

    private static final MessageTypes NONE = declaring(List.of(), UnaryOperator.identity());

    private final Map<String, MessageType> byName;
    private final Map<Class<?>, MessageType> byClass = new ConcurrentHashMap<>(); // gains subclasses of event classes
    private final Map<Class<?>, MessageType> eventClasses;
    private final UnaryOperator<String> placeholders;

    private MessageTypes(
            Collection<MessageType> types,
            Map<Class<?>, MessageType> eventClasses,
            UnaryOperator<String> placeholders) {
        var names = new LinkedHashMap<String, MessageType>();
        for (var type : types) {
            var other = names.putIfAbsent(type.name(), type);
            if (other != null && other.javaClass() != type.javaClass())
                throw new ConfigurationException("Two classes declare the message type " + type.name() + ": "
                        + other.javaClass().getName() + " and "
                        + type.javaClass().getName()
                        + ". Remove one, or rename it.");
            byClass.putIfAbsent(type.javaClass(), type);
        }
        this.byName = Map.copyOf(names);
        this.eventClasses = eventClasses;
        this.placeholders = placeholders;
    }

    /**
     * Returns the types of these declarations.
     *
     * @param placeholders resolves those in routes and headers, also for {@link #resolve}
     * @throws ConfigurationException if a declaration is invalid, or a class has two
     */
    public static MessageTypes declaring(
            Collection<? extends EventClass<?>> declarations, UnaryOperator<String> placeholders) {
        var types = new LinkedHashMap<Class<?>, MessageType>();
        for (var each : declarations)
            if (types.put(each.type(), TypeDeclaration.read(each, placeholders)) != null)
                throw new ConfigurationException(
                        each.type().getName() + " has two EventClass declarations. Keep one."
                                + " For several exchanges or topics, add otherExchanges."
                                + " For several routing keys, declare a pattern such as order.*, and set the key of each message.");
        return new MessageTypes(types.values(), types, placeholders);
    }

    /**
     * Returns the types of other classes as {@link #of(Collection)} does, with the {@linkplain #declaring declarations} of
     * these. An interface or an abstract class without a declaration stands for the event classes below it.
     */
    public MessageTypes resolve(Collection<? extends Class<?>> classes) {
        return new MessageTypes(classes.stream().flatMap(this::below).toList(), eventClasses, placeholders);
    }

    private Stream<MessageType> below(Class<?> root) {
        var declared = eventClasses.get(root);
        if (declared != null) return Stream.of(declared);
        if (root.isSealed()
                && (root.isInterface() || eventClasses.keySet().stream().anyMatch(root::isAssignableFrom)))
            return Stream.of(root.getPermittedSubclasses()).flatMap(this::below);
        var subclasses = eventClasses.values().stream()
                .filter(each -> root.isAssignableFrom(each.javaClass()))
                .toList();
        if (!subclasses.isEmpty()
                && Modifier.isAbstract(root.getModifiers())
                && !root.getName().startsWith("java.")) return subclasses.stream();
        return Stream.of(TypeDeclaration.read(root, placeholders));
    }

    /**
     * Returns the types of these records, and of all records below these sealed interfaces. Each record has
     * {@link EventType}, {@link CommandType} or {@link dev.tidings.ReplyType}.
     *
     * @throws ConfigurationException if a class is not such a record, is mutable, or has an invalid or duplicate name
     */
    public static MessageTypes of(Collection<? extends Class<?>> classes) {
        return NONE.resolve(classes);
    }

    public static MessageTypes of(Class<?>... classes) {
        return of(List.of(classes));
    }

    /**
     * Returns the type of a command's reply, as in {@code implements Command<…>}.
     *
     * @throws ConfigurationException if the command does not declare one
     */
    public static Class<?> repliesTo(Class<?> command) {
        for (var type : command.getGenericInterfaces())
            if (type instanceof ParameterizedType parameterized
                    && parameterized.getRawType() == Command.class
                    && parameterized.getActualTypeArguments()[0] instanceof Class<?> reply) return reply;
        throw new ConfigurationException(command.getName()
                + " does not declare its reply. Implement Command<…> with the type of the reply: a record with"
                + " @ReplyType, or a sealed interface of such records.");
    }

    /** Returns the type with this name, or null. */
    public @Nullable MessageType named(String name) {
        return byName.get(name);
    }

    /**
     * Returns the type that a class declares.
     *
     * @throws ConfigurationException if the class is not registered
     */
    public MessageType typeOf(Class<? extends Record> dataClass) {
        var type = find(dataClass);
        if (type == null) throw unregistered(dataClass);
        return type;
    }

    /**
     * Returns the type under which an object is published.
     *
     * @throws ConfigurationException if its class is not registered
     */
    public MessageType typeOfData(Object data) {
        var dataClass = EventClass.Carrier.unwrap(data).getClass();
        var type = find(dataClass);
        if (type == null) throw unregistered(dataClass);
        return type;
    }

    private @Nullable MessageType find(Class<?> dataClass) {
        var known = byClass.get(dataClass);
        if (known != null) return known;
        var above = all().stream()
                .filter(each -> each.javaClass().isAssignableFrom(dataClass))
                .toList();
        for (var nearest : above) {
            if (!above.stream().allMatch(each -> each.javaClass().isAssignableFrom(nearest.javaClass()))) continue;
            UnmarkedClass.require(dataClass);
            byClass.put(dataClass, nearest);
            return nearest;
        }
        return null;
    }

    private static ConfigurationException unregistered(Class<?> dataClass) {
        var name = dataClass.getSimpleName();
        boolean isAnnotated =
                Stream.of(EventType.class, CommandType.class, ReplyType.class).anyMatch(dataClass::isAnnotationPresent);
        var unknown = dataClass.getName() + " is not registered. ";
        if (Collection.class.isAssignableFrom(dataClass))
            return new ConfigurationException(unknown + "To publish its elements, call publishAll.");
        if (isAnnotated) return new ConfigurationException(unknown + Advice.register(name));
        var declaration = Advice.either(
                "with Tidings.builder().event(EventClass.of(" + name + ".class, name)).", "in tidings.events.");
        return new ConfigurationException(unknown
                + (dataClass.isRecord()
                        ? "Give the record a name such as @EventType(\"order.placed\")"
                                + Advice.either(", and add it with Tidings.builder().types(" + name + ".class)", "")
                                + ". If you cannot change it, declare it "
                        : "Make it a record with @EventType, or declare it ")
                + declaration);
    }

    /** Returns all types, in no particular order. */
    public Collection<MessageType> all() {
        return byName.values();
    }
}

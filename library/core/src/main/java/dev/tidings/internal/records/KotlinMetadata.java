package dev.tidings.internal.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.annotation.Annotation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads which parameters of a Kotlin class allow null. At run time, only the annotation {@code kotlin.Metadata} tells.
 * Kotlin's own readers of it are libraries that an application does not have by default.
 *
 * <p>The numbers of the fields are those of {@code core/metadata/src/metadata.proto} in Kotlin's repository.
 */
public final class KotlinMetadata {

    private static final Logger log = LoggerFactory.getLogger(KotlinMetadata.class);

    private static final int CLASS_CONSTRUCTOR = 8;
    private static final int CLASS_TYPE_TABLE = 30;
    private static final int TABLE_TYPE = 1;
    private static final int CONSTRUCTOR_FLAGS = 1;
    private static final int CONSTRUCTOR_PARAMETER = 2;
    private static final int PARAMETER_TYPE = 3;
    private static final int PARAMETER_TYPE_ID = 5;
    private static final int TYPE_ARGUMENT = 2;
    private static final int TYPE_NULLABLE = 3;
    private static final int ARGUMENT_TYPE = 2;
    private static final int ARGUMENT_TYPE_ID = 3;

    /** The flag of a constructor that is not the primary one. */
    private static final int SECONDARY = 1 << 4;

    /** A star, as in {@code List<*>}, stands for {@code Any?}. */
    private static final Nullness STAR = new Nullness(true, List.of());

    private static final ClassValue<List<Nullness>> PARAMETERS = new ClassValue<>() {
        @Override
        protected List<Nullness> computeValue(Class<?> type) {
            var metadata = metadataOf(type);
            try {
                return metadata == null ? List.of() : parametersIn(dataOf(metadata));
            } catch (ReflectiveOperationException | RuntimeException e) {
                log.warn("Kotlin's metadata is unreadable, so no component allows null: class={}", type.getName(), e);
                return List.of();
            }
        }
    };

    private KotlinMetadata() {}

    /** Returns whether Kotlin's compiler has made a class. */
    public static boolean isOn(Class<?> type) {
        return metadataOf(type) != null;
    }

    /** Returns whether a class is an {@code object} of Kotlin, which has one instance. */
    public static boolean isObject(Class<?> type) {
        return isOn(type)
                && Stream.of(type.getDeclaredFields())
                        .anyMatch(field -> field.getName().equals("INSTANCE") && field.getType() == type);
    }

    /** Returns the parameters of the primary constructor, or none for a class of Java. */
    static List<Nullness> parametersOf(Class<?> type) {
        return PARAMETERS.get(type);
    }

    private static @Nullable Annotation metadataOf(Class<?> type) {
        for (var annotation : type.getDeclaredAnnotations())
            if (annotation.annotationType().getName().equals("kotlin.Metadata")) return annotation;
        return null;
    }

    private static String dataOf(Annotation metadata) throws ReflectiveOperationException {
        return String.join(
                "", (String[]) metadata.annotationType().getMethod("d1").invoke(metadata));
    }

    /** @param data a NUL, and then a character for each byte: a table of names with its length, and the class */
    static List<Nullness> parametersIn(String data) {
        if (!data.startsWith("\0")) throw new IllegalArgumentException("unknown encoding");
        var bytes = ByteBuffer.wrap(data.substring(1).getBytes(ISO_8859_1));
        ProtoMessage.skipDelimited(bytes);
        var declaration = new ProtoMessage(bytes);
        var types = declaration.messages(CLASS_TYPE_TABLE).stream()
                .flatMap(table -> table.messages(TABLE_TYPE).stream())
                .toList();
        return declaration.messages(CLASS_CONSTRUCTOR).stream()
                .filter(constructor -> (constructor.number(CONSTRUCTOR_FLAGS, 0) & SECONDARY) == 0)
                .flatMap(primary -> primary.messages(CONSTRUCTOR_PARAMETER).stream())
                .map(parameter -> typeOf(parameter, PARAMETER_TYPE, PARAMETER_TYPE_ID, types))
                .toList();
    }

    /** The compiler writes a type in place, or as its position in the table of types. */
    private static Nullness typeOf(ProtoMessage owner, int inPlace, int inTable, List<ProtoMessage> types) {
        int id = (int) owner.number(inTable, -1);
        var found = id < 0 ? owner.messages(inPlace) : List.of(types.get(id));
        if (found.isEmpty()) return STAR;
        var type = found.getFirst();
        return new Nullness(
                type.number(TYPE_NULLABLE, 0) != 0,
                type.messages(TYPE_ARGUMENT).stream()
                        .map(argument -> typeOf(argument, ARGUMENT_TYPE, ARGUMENT_TYPE_ID, types))
                        .toList());
    }
}

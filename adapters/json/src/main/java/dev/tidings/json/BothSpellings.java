package dev.tidings.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tidings.json.internal.values.DeclaredNulls;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/**
 * Gives each member its other spelling as an alias. Otherwise an optional member in that spelling would be unknown, and
 * be read as null.
 */
final class BothSpellings extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1;

    /** Unlike Jackson, this also ends a word of capitals: {@code imageURLPath} has three words. */
    private static final Pattern NEW_WORD =
            Pattern.compile("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})");

    private static final Pattern NUMBER = Pattern.compile("(?<=\\p{L})(?=\\d)");

    private final JacksonAnnotationIntrospector annotations = new JacksonAnnotationIntrospector();
    private final MemberNames written;
    private final boolean namesOwnMessages;
    private final boolean splitsAllWords;

    BothSpellings(MemberNames written, boolean namesOwnMessages) {
        this(written, namesOwnMessages, false);
    }

    /** @param splitsAllWords adds the spellings that contract files do not list, such as {@code address_line_1} */
    private BothSpellings(MemberNames written, boolean namesOwnMessages, boolean splitsAllWords) {
        this.splitsAllWords = splitsAllWords;
        this.written = written;
        this.namesOwnMessages = namesOwnMessages;
    }

    /** Returns a mapper that writes as this one does. With a naming strategy other than snake_case, it is the same. */
    static JsonMapper addedTo(JsonMapper mapper) {
        var config = mapper.deserializationConfig();
        var strategy = config.getPropertyNamingStrategy();
        boolean isSnake = strategy instanceof PropertyNamingStrategies.SnakeCaseStrategy;
        if (strategy != null && !isSnake) return mapper;
        var both = config.getAnnotationIntrospector().allIntrospectors().stream()
                .flatMap(each -> each instanceof BothSpellings declared ? Stream.of(declared) : Stream.empty())
                .map(declared -> new BothSpellings(declared.written, declared.namesOwnMessages, true))
                .findFirst()
                .orElse(new BothSpellings(isSnake ? MemberNames.SNAKE_CASE : MemberNames.CAMEL_CASE, false, true));
        var builder = mapper.rebuild();
        return builder.annotationIntrospector(AnnotationIntrospector.pair(both, builder.annotationIntrospector()))
                .build();
    }

    /** Tidings' own messages keep their names, so that each instance reads them whatever its setting is. */
    @Override
    public @Nullable Object findNamingStrategy(MapperConfig<?> config, AnnotatedClass type) {
        return namesOwnMessages && isOwn(type.getRawType()) ? PropertyNamingStrategies.LOWER_CAMEL_CASE : null;
    }

    private static boolean isOwn(Class<?> type) {
        return type.getName().startsWith("dev.tidings.internal.");
    }

    @Override
    public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated annotated) {
        var declared = annotations.findPropertyAliases(config, annotated);
        var others = annotated instanceof AnnotatedMember member ? otherSpellings(config, member) : List.<String>of();
        if (others.isEmpty()) return declared;
        var all = new LinkedHashSet<>(declared == null ? List.<PropertyName>of() : declared);
        for (var other : others) all.add(PropertyName.construct(other));
        return List.copyOf(all);
    }

    private List<String> otherSpellings(MapperConfig<?> config, AnnotatedMember member) {
        var owner = member.getDeclaringClass();
        if (owner.isEnum() || owner.isAnnotationPresent(JsonNaming.class)) return List.of();
        if (isOwn(owner) && !namesOwnMessages) return List.of();
        var explicit = annotations.findNameForDeserialization(config, member);
        if (explicit != null && explicit.hasSimpleName()) return List.of();
        var java = javaName(config, member);
        if (java == null) return List.of();
        var snake = PropertyNamingStrategies.SNAKE_CASE.nameForField(config, null, java);
        var others = new ArrayList<String>();
        if (!snake.equals(java) && !hasMember(owner, snake))
            others.add(written == MemberNames.SNAKE_CASE && !isOwn(owner) ? java : snake);
        if (!splitsAllWords) return others;
        var words = NEW_WORD.matcher(java).replaceAll("_").toLowerCase(Locale.ROOT);
        for (var other : List.of(words, NUMBER.matcher(words).replaceAll("_")))
            if (!other.equals(java) && !other.equals(snake) && !hasMember(owner, other)) others.add(other);
        return others;
    }

    private static boolean hasMember(Class<?> owner, String name) {
        return Stream.of(owner.getDeclaredFields()).anyMatch(field -> {
            var renamed = field.getAnnotation(JsonProperty.class);
            return field.getName().equals(name)
                    || (renamed != null && renamed.value().equals(name));
        });
    }

    private @Nullable String javaName(MapperConfig<?> config, AnnotatedMember member) {
        if (member instanceof AnnotatedParameter parameter) {
            var implicit = annotations.findImplicitPropertyName(config, parameter);
            var component = DeclaredNulls.componentOf(parameter);
            return implicit != null || component == null ? implicit : component.getName();
        }
        if (!(member instanceof AnnotatedMethod)) return member.getName();
        // Jackson keeps the capitals of setURL.
        var name = member.getName().replaceFirst("^(set|with|get)(?=\\p{Lu})", "");
        boolean keepsCapital = name.length() > 1 && Character.isUpperCase(name.charAt(1));
        return keepsCapital ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}

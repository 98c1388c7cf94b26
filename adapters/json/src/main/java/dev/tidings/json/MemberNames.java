package dev.tidings.json;

import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * The spelling of names in the data of messages, events and states. Each constant writes one spelling and reads both, so
 * data from before a switch stays readable.
 *
 * <p>Attributes, keys of maps, enum constants, and names from {@code @JsonProperty} or {@code @JsonNaming} stay as they
 * are. So do the names of an event class with an {@link EventMapper}.
 *
 * <p>An upcaster sees the data as it was written, and may add a member in either spelling. If the data has
 * another value in the other spelling, the message is refused. If a sender writes both, the service's own spelling wins. Below {@code JsonUnwrapped}
 * with a prefix or a suffix, only one spelling is read, and an optional value in the other is lost: fix those names
 * with {@code JsonProperty} before a switch.
 */
public enum MemberNames {

    /** Writes the component {@code userId} as {@code user_id}. */
    SNAKE_CASE,

    /**
     * Writes {@code userId}, as the default mapper does. Unlike that, it lets the service's contracts say that it also reads
     * {@code user_id}.
     */
    CAMEL_CASE;

    /**
     * Returns a mapper for {@link CloudEventsJson#with(JsonMapper, dev.tidings.Limits)}. To add modules or settings,
     * call its {@code rebuild()}.
     */
    public JsonMapper mapper() {
        var builder = JsonMapper.builder();
        builder.annotationIntrospector(
                AnnotationIntrospector.pair(new BothSpellings(this, true), builder.annotationIntrospector()));
        if (this == SNAKE_CASE) builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        return builder.build();
    }
}

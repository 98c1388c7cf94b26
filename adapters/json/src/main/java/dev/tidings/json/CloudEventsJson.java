package dev.tidings.json;

import static java.util.Objects.requireNonNull;

import dev.tidings.Limits;
import dev.tidings.spi.MessageFormat;
import tools.jackson.databind.json.JsonMapper;

/**
 * The <a href="https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/formats/json-format.md">CloudEvents 1.0 JSON
 * format</a>, on Jackson 3.
 *
 * <p><b>Writes</b> structured mode, {@code application/cloudevents+json; charset=UTF-8}: the attributes, then the
 * record as {@code data}. Dates and times are ISO 8601 strings, enum constants their names. A null component is written
 * as null. The zone of a {@code ZonedDateTime} is in the member {@code tidings:zones} of the data. A message is not
 * written if it exceeds the limits for reading, or if its data would not be read back equal. A type with
 * {@link dev.tidings.BinaryMode} is written as {@code application/json}: the record alone.
 *
 * <p><b>Reads</b> three forms:
 *
 * <ul>
 * <li>structured: the content type is {@code application/cloudevents+json}, or the JSON has a {@code specversion};
 * <li>binary: the headers are {@code cloudEvents_…} or {@code cloudEvents:…}, and the body is the data;
 * <li>plain: {@code {"id", "timestamp", "type", "data"}}, with an optional {@code correlationId}. The timestamp is in
 *     ISO 8601, or in milliseconds or seconds since 1970; a number below 100,000,000,000 is in seconds. The id may be
 *     the AMQP message-id instead. The source becomes {@code urn:tidings:app:<app-id>}, or
 *     {@code urn:tidings:exchange:<exchange>} without a usable app-id.
 * </ul>
 *
 * <p>The body is UTF-8, with or without a byte order mark, or in the charset that its content type declares. Other
 * content types are read too, because simple publishers often set none.
 *
 * <p>A message without a correlation id gets the AMQP one, else its own id; an invalid one is replaced by the message's
 * id. A message without a time gets the AMQP timestamp, else {@link dev.tidings.Message#UNKNOWN_TIME}. Trace context
 * comes from the extensions, else from the AMQP headers. Up to 32 other attributes are kept as extensions if
 * CloudEvents allows their names and their values have at most 1 KiB. The rest is ignored.
 *
 * <p><b>Data</b> of an {@link dev.tidings.EventClass} is left to its {@link EventMapper}. Other data must fit the
 * record. Nothing is converted, for example a number to a text. Each component must be
 * present and not null, in nested records too, unless its type is {@code Optional} or {@code @Nullable}.
 * A member may be in camelCase or in snake_case. Unknown members are ignored. If a constructor throws, the message is refused. A refusal names the place,
 * {@code $.data.email}, and never the value. A component with {@link dev.tidings.Personal} is a text that begins with
 * {@value dev.tidings.spi.PersonalCipher#MARK}. Only registered types are created; a message cannot name a class.
 */
public final class CloudEventsJson {

    private CloudEventsJson() {}

    /** Returns the format with {@link Limits#DEFAULT}. Thread-safe, like all formats of this class. */
    public static MessageFormat format() {
        return with(Limits.DEFAULT);
    }

    /** Returns the format with these limits for reading and writing. */
    public static MessageFormat with(Limits limits) {
        JacksonAnnotations.check();
        return with(JsonMapper.builder().build(), limits);
    }

    /**
     * Returns the format with the application's modules, mix-ins and naming for the data. They do not affect the
     * envelope, and the rules of this class override them. The mapper itself does not change. For
     * {@code snake_case}, begin with the mapper of {@code MemberNames}, which also reads older data.
     */
    public static MessageFormat with(JsonMapper mapper, Limits limits) {
        JacksonAnnotations.check();
        return new CloudEventsFormat(requireNonNull(mapper, "mapper"), requireNonNull(limits, "limits"));
    }

    /**
     * Returns the mapper that a format uses for data: the application's mapper with the rules of this class. For tools
     * that describe data.
     *
     * @param format a format of this class
     */
    public static JsonMapper dataMapper(MessageFormat format) {
        return own(format).dataMapper();
    }

    /**
     * Returns a format of this class with a mapper for each {@link dev.tidings.EventClass}. Default: the format's
     * {@code JsonMapper} with the modules on the class path. It ignores unknown members, and sets final fields.
     */
    public static MessageFormat withEventMapper(MessageFormat format, EventMapper mapper) {
        requireNonNull(mapper, "mapper");
        return own(format).with(settings -> settings.with(mapper));
    }

    /**
     * Returns a format of this class that accepts undeclared nulls in the records of messages, and logs each place
     * once. Subscribers without this setting still refuse them. So do the event store, the states of sagas and stored
     * replies. A primitive component must be present.
     */
    public static MessageFormat loggingNulls(MessageFormat format) {
        return own(format).with(FormatSettings::loggingNulls);
    }

    private static CloudEventsFormat own(MessageFormat format) {
        if (format instanceof CloudEventsFormat ours) return ours;
        throw new IllegalArgumentException(format.getClass().getName() + " is not a format of CloudEventsJson");
    }
}

package dev.tidings.json;

import dev.tidings.ConfigurationException;
import dev.tidings.json.internal.values.Difference;
import dev.tidings.json.internal.values.Refusals;
import dev.tidings.spi.InvalidMessageException;
import java.io.ByteArrayOutputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.PropertyNamingStrategies.NamingBase;

/**
 * Reads written data again, and refuses it unless it is equal. It does so for each value of a type that
 * {@code DataSurvey} doubts. Of another type it reads only the first value, which tests constructors and mapper.
 * Thread-safe.
 */
final class ReadBack {

    private static final Pattern COMPONENT = Pattern.compile("(?<=\\.)\\p{javaJavaIdentifierPart}+");

    private final DataBinding binding;
    private final JsonFactory messages;
    private final Set<Class<?>> provenMessages = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> writeOnly = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> provenStored = ConcurrentHashMap.newKeySet();
    private volatile @Nullable DataBinding unencrypted;

    /** @param messages creates the parsers that subscribers use */
    ReadBack(DataBinding binding, JsonFactory messages) {
        this.binding = binding;
        this.messages = messages;
    }

    /**
     * Checks the data of a message. Other programs may read it with other classes. So data passes if its record cannot
     * be read at all, or cannot read a form that the application has chosen.
     *
     * @throws IllegalArgumentException if a subscriber with the same record would refuse the data, or get other data
     */
    void requireMessage(String type, Record data, boolean isPersonal) {
        var findings = binding.findingsOn(data.getClass());
        if ((findings.isDoubtful() ? writeOnly : provenMessages).contains(data.getClass())) return;
        var using = isPersonal ? unencrypted() : binding;
        try {
            requireEqual(type, "$.data", data, sent(data, using));
        } catch (InvalidMessageException e) {
            if (!findings.hasOwnForm()) throw unreadable(type, e);
        } catch (ConfigurationException e) {
            if (!findings.hasOwnForm() && subscriptionStarts(data.getClass())) throw e;
            writeOnly.add(data.getClass());
        }
        provenMessages.add(data.getClass());
    }

    /**
     * Checks data that Tidings itself must read from a database.
     *
     * @param text the written data
     * @throws IllegalArgumentException if the value would not be read back equal
     * @throws ConfigurationException if its class cannot be read
     */
    void requireStored(Record data, String text, boolean isPersonal) {
        var type = data.getClass();
        var findings = binding.findingsOn(type);
        if (!findings.isDoubtful() && !findings.hasOwnForm() && provenStored.contains(type)) return;
        try {
            var read = isPersonal ? unencrypted().of(unencrypted().text(data), type) : binding.of(text, type);
            requireEqual(type.getSimpleName(), "$", data, read);
        } catch (InvalidMessageException e) {
            throw unreadable(type.getSimpleName(), e);
        }
        provenStored.add(type);
    }

    private boolean subscriptionStarts(Class<?> dataClass) {
        try {
            binding.requireReadable(dataClass);
            return true;
        } catch (ConfigurationException e) {
            return false;
        }
    }

    private Record sent(Record data, DataBinding using) {
        var bytes = new ByteArrayOutputStream();
        try (var json = messages.createGenerator(ObjectWriteContext.empty(), bytes)) {
            using.write(json, data);
        }
        try (var parser = messages.createParser(ObjectReadContext.empty(), bytes.toByteArray())) {
            parser.nextToken();
            return using.read(parser, data.getClass(), "$.data");
        } catch (JacksonException e) {
            throw new InvalidMessageException(
                    InvalidMessageException.Reason.MALFORMED,
                    Refusals.path("$.data", e) + " is not well-formed JSON with unique names");
        }
    }

    private void requireEqual(String type, String place, Record written, Record read) {
        var difference = Difference.between(written, read, binding.ownForms());
        if (difference != null)
            throw new IllegalArgumentException(
                    type + ": " + place + named(difference.path()) + " " + difference.fault());
    }

    /** Spells the components in a path as the mapper writes them. */
    private String named(String path) {
        var config = binding.mapper().serializationConfig();
        if (!(config.getPropertyNamingStrategy() instanceof NamingBase naming)) return path;
        return COMPONENT
                .matcher(path)
                .replaceAll(name -> Matcher.quoteReplacement(naming.nameForField(config, null, name.group())));
    }

    private static IllegalArgumentException unreadable(String type, InvalidMessageException refusal) {
        return new IllegalArgumentException(type + " could not be read again: " + refusal.getMessage()
                + ". Change the value or its type; null needs @Nullable");
    }

    /** The cipher of a writer cannot decrypt. Two threads may each create the binding, which does no harm. */
    private DataBinding unencrypted() {
        var known = unencrypted;
        if (known == null) {
            known = binding.withoutPersonalMarks();
            unencrypted = known;
        }
        return known;
    }
}

package dev.tidings.json.internal.values;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.std.DelegatingSerializer;

/**
 * A wrapper around one of Jackson's serializers for numbers and times. These answer null if they have no variant for an
 * annotation, and {@link DelegatingSerializer} would try to wrap this null.
 */
abstract class ScalarWrapper extends DelegatingSerializer {

    ScalarWrapper(ValueSerializer<?> usual) {
        super(usual);
    }

    @Override
    public @Nullable ValueSerializer<?> withFormatOverrides(SerializationConfig config, JsonFormat.Value format) {
        return wrapped(_delegatee.withFormatOverrides(config, format));
    }

    @Override
    public @Nullable ValueSerializer<?> withIgnoredProperties(Set<String> names) {
        return wrapped(_delegatee.withIgnoredProperties(names));
    }

    private @Nullable ValueSerializer<?> wrapped(@Nullable ValueSerializer<?> variant) {
        return variant == null ? null : newDelegatingInstance(variant);
    }
}

package dev.tidings.json.internal.values;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/** Refuses to write null in a list, set or map whose declaration does not allow it: subscribers refuse it too. */
final class ElementNulls extends ValueSerializerModifier {

    private static final long serialVersionUID = 1;

    private final boolean allowsAll;

    ElementNulls(boolean allowsAll) {
        this.allowsAll = allowsAll;
    }

    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription.Supplier data, List<BeanPropertyWriter> properties) {
        properties.replaceAll(each -> {
            boolean refusesNulls = !allowsAll && DeclaredNulls.refusesNullElements(each.getMember());
            var generator = OwnTexts.generatorOf(each);
            return refusesNulls || generator != null
                    ? new Checked(each, each.getFullName(), refusesNulls, generator)
                    : each;
        });
        return properties;
    }

    /** Also serves {@link OwnTexts}, because one subclass of Jackson's writer cannot wrap another. */
    private static final class Checked extends BeanPropertyWriter {

        private static final long serialVersionUID = 1;

        private final boolean refusesNulls;
        private final transient @Nullable UnaryOperator<JsonGenerator> generator;

        Checked(
                BeanPropertyWriter usual,
                PropertyName name,
                boolean refusesNulls,
                @Nullable UnaryOperator<JsonGenerator> generator) {
            super(usual, name);
            this.refusesNulls = refusesNulls;
            this.generator = generator;
        }

        /** Jackson renames a property for the prefix of {@code @JsonUnwrapped}. */
        @Override
        protected BeanPropertyWriter _new(PropertyName name) {
            return new Checked(this, name, refusesNulls, generator);
        }

        @Override
        public void serializeAsProperty(Object data, JsonGenerator json, SerializationContext context)
                throws Exception {
            if (refusesNulls && hasNull(get(data)))
                throw new InvalidDataException(
                        json,
                        "contains null, and no reader would accept it. Allow null with @Nullable at the element"
                                + DeclaredNulls.IMPORT);
            super.serializeAsProperty(data, generator == null ? json : generator.apply(json), context);
        }

        private static boolean hasNull(@Nullable Object container) {
            var elements = container instanceof Map<?, ?> map ? map.values() : container;
            if (!(elements instanceof Collection<?> all)) return false;
            for (var each : all) if (each == null) return true; // contains(null) throws in immutable collections
            return false;
        }
    }
}

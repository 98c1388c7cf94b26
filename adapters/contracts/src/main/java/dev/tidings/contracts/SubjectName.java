package dev.tidings.contracts;

import dev.tidings.Subject;
import dev.tidings.internal.records.Marks;
import java.util.List;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;

/** The name on the wire of the component with {@link Subject}. */
final class SubjectName {

    private SubjectName() {}

    /** @return empty if there is none */
    static String of(Class<? extends Record> dataClass, JsonMapper mapper) {
        var components = List.of(dataClass.getRecordComponents());
        int index = 0;
        while (index < components.size() && !Marks.has(components.get(index), Subject.class)) index++;
        if (index == components.size()) return "";
        var context = mapper._deserializationContext();
        if (context.findRootValueDeserializer(mapper.constructType(dataClass)) instanceof BeanDeserializerBase bean) {
            var properties = bean.creatorProperties();
            while (properties.hasNext()) {
                SettableBeanProperty property = properties.next();
                if (property.getCreatorIndex() == index) return property.getName();
            }
        }
        return components.get(index).getName();
    }
}

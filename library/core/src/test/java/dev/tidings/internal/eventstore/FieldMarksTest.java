package dev.tidings.internal.eventstore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.eventstore.Tagged;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.PersonalComponent;
import java.io.IOException;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.RecordComponentVisitor;
import org.junit.jupiter.api.Test;

/** Kotlin 1.9, which Spring Boot 3.5 chooses, puts the marks of a record on its fields, and not on its components. */
class FieldMarksTest {

    @EventType("student.enrolled")
    public record Enrolled(
            @Subject String student, @Tagged("course") String course) {}

    public record Named(@Subject String student, @Personal String name) {}

    @Test
    void subject_and_tags_are_found_on_the_fields() throws Exception {
        var type = new OnlyFields().copyOf(Enrolled.class);
        var event = type.getConstructor(String.class, String.class).newInstance("ada", "logic");

        assertThat(MessageTypes.of(type).typeOf(type).subjectOf(event)).isEqualTo("ada");
        assertThat(EventTags.of(event)).containsExactly("course:logic");
    }

    @Test
    void personal_data_is_found_on_the_fields() throws Exception {
        assertThat(PersonalComponent.isIn(new OnlyFields().copyOf(Named.class))).isTrue();
    }

    private static final class OnlyFields extends ClassLoader {

        OnlyFields() {
            super(FieldMarksTest.class.getClassLoader());
        }

        Class<? extends Record> copyOf(Class<?> record) throws IOException {
            var writer = new ClassWriter(0);
            var stripping = new ClassVisitor(Opcodes.ASM9, writer) {
                @Override
                public RecordComponentVisitor visitRecordComponent(String name, String type, String signature) {
                    super.visitRecordComponent(name, type, signature).visitEnd();
                    return new RecordComponentVisitor(Opcodes.ASM9) {};
                }

                // The copy is no member of this test.
                @Override
                public void visitInnerClass(String name, String outer, String inner, int access) {}
            };
            try (var file = requireNonNull(getResourceAsStream(record.getName().replace('.', '/') + ".class"))) {
                new ClassReader(file).accept(stripping, 0);
            }
            var bytes = writer.toByteArray();
            return defineClass(record.getName(), bytes, 0, bytes.length).asSubclass(Record.class);
        }
    }
}

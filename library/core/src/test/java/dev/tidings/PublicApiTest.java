package dev.tidings;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.tidings.saga.Compensation;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Step;
import dev.tidings.spi.MessageType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the public API open to change. */
class PublicApiTest {

    private static final List<JavaClass> PUBLIC = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("dev.tidings").stream()
                    .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                    .toList();

    @ParameterizedTest
    @ValueSource(
            classes = {
                Subscription.class,
                PublishOptions.class,
                MessageType.class,
                Saga.class,
                Step.class,
                Compensation.class
            })
    void types_that_will_grow_have_no_constructor(Class<?> type) {
        assertThat(type.isRecord()).isFalse();
        assertThat(type.getConstructors()).isEmpty();
    }

    @Test
    void no_method_returns_a_reflective_type() {
        assertThat(PUBLIC)
                .isNotEmpty()
                .flatExtracting(JavaClass::getMethods)
                .filteredOn(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                .extracting(method -> method.getRawReturnType().getPackageName())
                .doesNotContain("java.lang.reflect");
    }
}

package dev.tidings.spring.internal.messaging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.tidings.testkit.memory.InMemoryStore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.OverridingClassLoader;

class OldAnnotationsTest {

    @Test
    void annotations_that_would_fail_at_the_first_message_fail_the_start_and_name_the_dependency() throws Exception {
        var loader = new OldAnnotations();
        new ApplicationContextRunner()
                .withClassLoader(loader)
                .withBean(LazyInitializationBeanFactoryPostProcessor.class)
                .withBean("store", loader.loadClass(InMemoryStore.class.getName()))
                .withUserConfiguration(loader.loadClass(JsonFormatConfiguration.class.getName()))
                .run(context -> {
                    assertThat(context).hasFailed();
                    var analysis = new JacksonFailureAnalyzer().analyze(requireNonNull(context.getStartupFailure()));
                    assertThat(requireNonNull(analysis).getAction())
                            .startsWith("Add com.fasterxml.jackson.core:jackson-annotations:2.");
                });
    }

    /** Lacks {@code Shape.POJO}, like version 2.19, which Spring Boot 3.5.0 chooses. */
    private static final class OldAnnotations extends OverridingClassLoader {
        OldAnnotations() {
            super(OldAnnotationsTest.class.getClassLoader());
        }

        @Override
        protected boolean isEligibleForOverriding(String name) {
            return Stream.of("dev.tidings.", "tools.jackson.", "com.fasterxml.").anyMatch(name::startsWith);
        }

        @Override
        protected byte[] transformIfNecessary(String name, byte[] bytes) {
            if (!name.equals(JsonFormat.Shape.class.getName())) return bytes;
            return new String(bytes, ISO_8859_1).replace("POJO", "GONE").getBytes(ISO_8859_1);
        }
    }
}

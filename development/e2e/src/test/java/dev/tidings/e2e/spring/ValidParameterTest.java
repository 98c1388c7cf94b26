package dev.tidings.e2e.spring;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.spi.Broker;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.memory.InMemoryBroker;
import jakarta.validation.Valid;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

class ValidParameterTest {

    private static void start(Class<?>... beans) {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("test", Map.of("spring.application.name", "scales")));
            context.registerBean(Broker.class, () -> InMemoryBroker.create().connect());
            context.register(beans);
            context.register(TidingsAutoConfiguration.class);
            context.refresh();
        }
    }

    @EventType("parcel.weighed")
    record Weighed(int grams) {}

    @Validated
    static class Scales {
        @Subscribe(queue = "scales")
        public void on(@Valid Weighed parcel) {}
    }

    @Test
    void a_valid_parameter_is_refused_unless_something_checks_it() {
        assertThatThrownBy(() -> start(Scales.class)).hasStackTraceContaining("nothing checks");
        assertThatNoException().isThrownBy(() -> start(Scales.class, MethodValidationPostProcessor.class));
    }
}

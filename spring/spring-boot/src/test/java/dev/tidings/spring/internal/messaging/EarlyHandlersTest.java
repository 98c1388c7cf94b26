package dev.tidings.spring.internal.messaging;

import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.TidingsAutoConfiguration;
import java.lang.annotation.Retention;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;

@Tag("faults")
@ExtendWith(OutputCaptureExtension.class)
class EarlyHandlersTest {

    private static final String WARNING = "handlers have run before the work at the start had ended";

    @RegisterExtension
    static final Database database = new Database();

    /** An application's own annotation, which has only the name of Spring's. */
    @Retention(RUNTIME)
    @interface Header {}

    public static class Tide {
        public int height;
    }

    static class Gauge {
        volatile int height;

        @EventListener(ApplicationReadyEvent.class)
        void calibrate() {}

        @Subscribe(queue = "gauge")
        void on(@Header Tide tide) {
            height = tide.height;
        }
    }

    @Test
    void a_handler_that_has_run_before_the_end_of_the_start_is_named(CapturedOutput output) {
        var bare = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues(
                        "spring.application.name=harbour", "tidings.broker.type=postgres", "tidings.start-timeout=2m")
                .withBean(EventClass.class, () -> EventClass.of(Tide.class, "tide.measured"))
                .withBean("loadTables", CommandLineRunner.class, () -> arguments -> {})
                .withBean(Gauge.class);
        database.under(bare, 10).run(context -> {
            var tide = new Tide();
            tide.height = 3;
            context.getBean(Tidings.class).inTransaction(tx -> tx.publish(tide));
            await().until(() -> context.getBean(Gauge.class).height == 3);

            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);

            assertThat(output).contains(WARNING, "Gauge.on", "loadTables", "Gauge.calibrate");
        });
    }
}

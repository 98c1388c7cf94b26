package dev.tidings.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.TidingsAutoConfiguration;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationPredicate;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import net.ttddyy.observation.tracing.DataSourceObservationListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/** With datasource-micrometer, each statement outside a trace begins one. */
class IdleTracesTest {

    @RegisterExtension
    static final Database database = new Database();

    private final ObservationRegistry registry = ObservationRegistry.create();
    private final Set<String> asked = ConcurrentHashMap.newKeySet(); // the names of threads, like the next
    private final List<String> observed = new CopyOnWriteArrayList<>();

    @Test
    void the_polls_of_tidings_are_not_observed_but_the_statements_of_handlers_are() {
        try (var pool = database.pool(8)) {
            var listener = new DataSourceObservationListener(registry);
            DataSource watched = ProxyDataSourceBuilder.create(pool)
                    .listener(listener)
                    .methodListener(listener)
                    .build();
            var application = new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                    .withPropertyValues("spring.application.name=harbour", "tidings.broker.type=postgres")
                    .withBean(DataSource.class, () -> watched)
                    .withBean(
                            Subscription.class,
                            () -> Subscription.of("pilot")
                                    .on(
                                            ShipSighted.class,
                                            (message, tx) -> JdbcClient.create(watched)
                                                    .sql("insert into berth values ('Argo')")
                                                    .update()));

            database.under(application, 8).run(context -> {
                observe(context.getBeansOfType(ObservationPredicate.class).values());
                context.getBean(TransactionOperations.class)
                        .executeWithoutResult(
                                status -> context.getBean(Publisher.class).publish(ShipSighted.called("Argo")));
                await().until(() -> database.berths().size() == 1);
                await().until(() -> asked.containsAll(List.of("tidings-relay", "tidings-due-work", "tidings-pauses")));

                assertThat(observed)
                        .filteredOn(
                                thread -> !thread.equals(Thread.currentThread().getName()))
                        .isNotEmpty()
                        .allMatch(thread -> thread.matches("pilot-\\d+"));
            });
        }
    }

    /** Does what Boot does with these beans. */
    private void observe(Iterable<ObservationPredicate> predicates) {
        var settings = registry.observationConfig();
        settings.observationPredicate((name, context) -> {
            asked.add(Thread.currentThread().getName());
            return true;
        });
        predicates.forEach(settings::observationPredicate);
        settings.observationHandler(new ObservationHandler<>() {
            @Override
            public void onStart(Observation.Context context) {
                observed.add(Thread.currentThread().getName());
            }

            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }
        });
    }
}

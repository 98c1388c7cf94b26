package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.spring.Fleet.ShipSighted;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/** An event is appended in a Spring transaction, and a projection is a bean. */
class ProjectionBeanTest {

    private static final int POOL = 4;
    private static final StreamId FLEET = StreamId.of("fleet", "argonauts");

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void a_projection_bean_writes_with_jdbc_client() {
        database.under(harbour.application(), POOL)
                .withUserConfiguration(Berths.class)
                .run(context -> {
                    var events = context.getBean(Tidings.class).events();
                    var transaction = context.getBean(Transaction.class);

                    context.getBean(TransactionOperations.class)
                            .executeWithoutResult(status -> events.append(
                                    transaction, FLEET, ExpectedVersion.any(), List.of(ShipSighted.called("Argo"))));

                    await().until(() -> database.berths().equals(List.of("Argo")));
                    assertThat(events.read(FLEET, 0, 10)).hasSize(1);
                });
    }

    @Configuration(proxyBeanMethods = false)
    static class Berths {

        @Bean
        Projection berths(JdbcClient jdbc) {
            return Projection.named("berths")
                    .on(
                            ShipSighted.class,
                            (event, tx) -> jdbc.sql("insert into berth (ship) values (?)")
                                    .param(event.data().name())
                                    .update());
        }
    }
}

package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.saga.Saga;
import dev.tidings.saga.Step;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

class SagaBeanTest {

    private static final int POOL = 4;

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void a_saga_and_its_participant_are_beans() {
        database.under(harbour.application(), POOL)
                .withBean("voyage", Saga.class, SagaBeanTest::voyage)
                .withUserConfiguration(Berths.class)
                .run(context -> {
                    harbour.publish(ShipSighted.called("Argo"));

                    await().until(() -> harbour.entries().equals(List.of("Argo has a berth")));
                    assertThat(database.berths()).containsExactly("Argo");
                });
    }

    @CommandType("berth.assign")
    record AssignBerth(@Subject String ship) implements Command<BerthAssigned> {}

    @ReplyType("berth.assigned")
    record BerthAssigned() {}

    record Voyage(String ship) {}

    private static Saga<Voyage> voyage() {
        return Saga.named("voyage", 1, Voyage.class)
                .startedBy(ShipSighted.class, ShipSighted::ship, sighted -> new Voyage(sighted.name()))
                .step("berth", AssignBerth.class, s -> new AssignBerth(s.ship()), Step::irreversible)
                .completedBy(LogWritten.class, s -> new LogWritten(s.ship() + " has a berth"));
    }

    @Configuration(proxyBeanMethods = false)
    static class Berths {

        /** Runs in the transaction of the reply. */
        @Bean
        Subscription berths(JdbcClient jdbc) {
            return Subscription.of("berths.queue").answer(AssignBerth.class, (message, tx) -> {
                jdbc.sql("insert into berth (ship) values (?)")
                        .param(message.data().ship())
                        .update();
                return new BerthAssigned();
            });
        }
    }
}

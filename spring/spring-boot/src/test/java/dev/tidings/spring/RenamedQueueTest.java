package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.spring.Fleet.ShipSighted;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** A new queue with the messages of a recorded one must say whether it replaces that. */
@Tag("faults")
class RenamedQueueTest {
    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final String schema = "s" + UUID.randomUUID().toString().substring(0, 8);

    public static class OfHost {
        @Subscribe(queue = "${queue}")
        void on(ShipSighted ship) {}
    }

    static class Pilots {
        @Subscribe(queue = "pilots")
        void on(ShipSighted ship) {}
    }

    static class Tugs {
        @Subscribe(queue = "tugs")
        void on(ShipSighted ship) {}
    }

    @Test
    void a_changed_placeholder_is_refused_unless_each_host_has_its_own_queue() {
        var south = application(OfHost.class).withPropertyValues("queue=ships.south");

        application(OfHost.class).withPropertyValues("queue=ships.north").run(first -> {
            south.run(second -> assertThat(second).getFailure().hasStackTraceContaining(".formerly(\"ships.north\")"));
            south.withPropertyValues("tidings.subscriptions.ships.south.formerly=")
                    .run(second -> {
                        harbour.publish(ShipSighted.called("Argo"));
                        await().until(() -> database.count("select count(*) from " + schema + ".inbox") == 2);
                    });
        });
    }

    @Test
    void an_edited_literal_is_refused_until_it_names_the_former_queue() {
        application(Pilots.class).run(old -> {
            asIfRecordedBy(Tugs.class.getName());

            application(Tugs.class)
                    .run(next -> assertThat(next).getFailure().hasStackTraceContaining(".formerly(\"pilots\")"));
            application(Tugs.class)
                    .withPropertyValues("tidings.subscriptions.tugs.formerly=")
                    .run(next -> assertThat(next).hasNotFailed());
        });
    }

    @Test
    void another_service_may_have_a_class_of_the_same_name() {
        application(Pilots.class).run(one -> {
            asIfRecordedBy(Tugs.class.getName());

            application(Tugs.class)
                    .withPropertyValues("spring.application.name=towage", "tidings.owner=urn:tidings:app:harbour")
                    .run(other -> assertThat(other).hasNotFailed());
        });
    }

    @Test
    void another_role_of_the_program_is_no_rename_while_its_class_has_the_literal() {
        application(Pilots.class).run(role -> {
            // The leftover of a removed handler shows that the instance has looked.
            database.run("insert into " + schema + ".service_binding (source, queue, type, exchange, routing_key)"
                    + " select source, 'tugs', 'ship.sunk', exchange, 'ship.sunk' from " + schema + ".service_binding");
            application(Tugs.class)
                    .run(other -> assertThat(await().until(() -> troublesOf(other), all -> !all.isEmpty()))
                            .containsExactly("binding-left"));
        });
    }

    private void asIfRecordedBy(String handler) {
        database.run("update " + schema + ".service_binding set origins = '{" + handler.replace('.', '/')
                + ".class}' where queue = 'pilots'");
    }

    private static List<String> troublesOf(ApplicationContext context) {
        return context.getBean(Tidings.class).troubles().stream()
                .map(Trouble::code)
                .toList();
    }

    private ApplicationContextRunner application(Class<?> handler) {
        return database.under(harbour.application(), 6)
                .withPropertyValues("tidings.store.schema=" + schema)
                .withBean(handler);
    }
}

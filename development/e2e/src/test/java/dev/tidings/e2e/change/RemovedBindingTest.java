package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A person deletes one binding of a queue in PostgreSQL. The publisher notices nothing, because another queue remains. */
class RemovedBindingTest {

    @RegisterExtension
    final Bank bank = new Bank(Transport.POSTGRES);

    @Test
    @Tag("faults")
    void the_next_start_reports_a_binding_that_was_deleted_meanwhile() {
        startedAndRecorded().close();
        deleteBinding();

        var restarted = start();

        assertThat(Bank.awaitTrouble(restarted, "topology-lost")).contains("removed this binding");
        assertThat(restarted.troubles())
                .filteredOn(each -> each.code().equals("topology-lost"))
                .map(Trouble::name)
                .containsExactly(bank.queue("books") + " " + bank.name + " bank.paid");
    }

    @Test
    @Tag("release-large")
    void a_running_service_reports_a_deleted_binding() {
        var running = startedAndRecorded();

        deleteBinding();

        assertThat(Bank.awaitTrouble(running, "topology-lost")).contains("removed this binding");
    }

    @Test
    @Tag("faults")
    void a_handler_may_return_after_its_binding_was_given_up() {
        startedAndRecorded().close();
        deleteBinding();
        bank.execute("delete from {schema}.service_binding where type = 'bank.paid' and queue like '%books'");

        var restarted = start();
        await().until(() -> bank.count(
                        "service_topology t join " + bank.name + ".service_binding b"
                                + " on t.name = concat_ws(' ', b.queue, b.exchange, b.routing_key) and t.seen_at > b.recorded_at")
                == 3);

        assertThat(bank.count("service_topology where lost_since is not null")).isZero();
        assertThat(restarted.troubles()).map(Trouble::code).doesNotContain("topology-lost");
    }

    private Tidings start() {
        return bank.start(bank.on("books", Paid.class, Refunded.class), bank.on("mails", Paid.class));
    }

    private Tidings startedAndRecorded() {
        var instance = start();
        await().until(() -> bank.count("service_topology where kind = 'binding'") == 3);
        return instance;
    }

    private void deleteBinding() {
        bank.execute("delete from tidings_broker.binding where pattern = 'bank.paid'"
                + " and queue = (select id from tidings_broker.queue where name = '{schema}.books')");
    }
}

package dev.tidings.e2e.change;

import static java.time.ZoneOffset.UTC;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Recurring;
import dev.tidings.Subscription;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("release-large")
class TickRenewalTest {

    @RegisterExtension
    final Bank bank = new Bank(Transport.POSTGRES);

    @RegisterExtension
    final LogLines log = new LogLines();

    @EventType("interest.due")
    record InterestDue() {}

    @Test
    void a_turn_that_cannot_be_renewed_is_logged() throws Exception {
        var begun = new CountDownLatch(1);
        var end = new CountDownLatch(1);
        var ticks = Recurring.of(bank.name, "* * * * * *", UTC, InterestDue.class, tick -> new InterestDue());
        bank.start(
                bank.builder().recurring(ticks),
                Subscription.of(bank.queue("a")).on(InterestDue.class, (message, tx) -> {
                    begun.countDown();
                    end.await();
                }));
        await().until(() -> begun.getCount() == 0);

        bank.execute("alter table {schema}.recurrence add check (next_tick < '9000-01-01Z') not valid");

        try {
            await().until(() -> log.has("cannot renew the turn of a tick, name=urn:test:bank " + bank.name));
        } finally {
            end.countDown();
        }
    }
}

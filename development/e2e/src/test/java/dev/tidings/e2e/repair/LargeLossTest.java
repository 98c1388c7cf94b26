package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.noting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.repair.Company.Office;
import dev.tidings.e2e.repair.Company.Placed;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The property {@code tidings.events} sets the size of the loss. */
@Tag("release-large")
class LargeLossTest {

    private static final int LOST = Integer.getInteger("tidings.events", 20_000);
    private static final int SUBJECTS = 5_000;
    private static final int STEP = 1_000;
    private static final String MAILS = "mails";

    @Test
    void a_large_loss_heals_in_order_while_other_subjects_go_on() {
        try (var company = new Company()) {
            var mails = company.open("mails", noting(MAILS));
            var shop = company.open("shop", builder -> builder);
            mails.stop();
            mails.execute("create index on effect (id); create index on effect (number)");
            for (int from = 0; from < LOST; from += STEP) {
                place(shop, from);
                company.purge(MAILS);
            }

            mails.start();
            await().until(() -> mails.count("effect") > 0);
            shop.tidings().inTransaction(tx -> tx.publish(new Placed("another", -1)));

            await().until(() -> mails.count("effect where number = -1") == 1);
            assertThat(mails.count("effect")).isLessThan(LOST);
            for (int done = 0; done < LOST; done += STEP) {
                int last = done + STEP - 1;
                await().pollInterval(Duration.ofMillis(500))
                        .until(() -> mails.count("effect where number = " + last) > 0);
                assertThat(mails.count("unhandled")).as("stored at once").isLessThan(5 * STEP);
            }
            company.awaitQuiet();
            assertThat(mails.count("effect")).isEqualTo(LOST + 1);
            assertThat(mails.count("""
                (select number, lag(number) over (partition by number %% %d order by id) as before from effect
                  where number >= 0) e where before >= number""".formatted(SUBJECTS))).isZero();
        }
    }

    private static void place(Office shop, int from) {
        var events = IntStream.range(from, from + STEP)
                .mapToObj(number -> new Placed("c" + number % SUBJECTS, number))
                .toList();
        shop.tidings().inTransaction(tx -> tx.publishAll(events));
        await().pollInterval(Duration.ofMillis(20)).pollDelay(Duration.ZERO).until(() -> shop.count("outbox") == 0);
    }
}

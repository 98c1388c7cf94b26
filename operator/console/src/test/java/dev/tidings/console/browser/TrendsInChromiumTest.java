package dev.tidings.console.browser;

import static dev.tidings.console.TestConsole.ORDERS;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import dev.tidings.console.trends.TrendRows;
import dev.tidings.console.web.Role;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("chromium")
@Tag("release-browser")
@ExtendWith(TestConsole.Extension.class)
class TrendsInChromiumTest {

    @Test
    void trends_are_sound_without_counts_with_counts_and_beside_a_long_reason(TestConsole console) {
        Rows.of(console, ORDERS).consumes("mails.queue").stuckSaga("checkout");
        console.database().execute("insert into orders.subscription_pause values ('mails.queue', repeat('x', 600))");
        var person = new Inspector(
                console.browser(Role.OPERATOR), console.standalone().routes());
        person.open("trends").sees("It is unknown").check("empty-trends");

        TrendRows.fill(console);
        console.pass(Duration.ofMinutes(1));

        person.open("").sees("Things got worse").check("worse-overview");
        person.open("trends?service=orders&period=week").sees("bills.queue").check("worse-trends");
        person.open("flow/queue?service=orders&queue=mails.queue")
                .sees("The last hour")
                .check("worse-queue");
        person.assertNoFault();
    }
}

package dev.tidings.spring.test.club;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import dev.tidings.spring.test.club.Admissions.Admitted;
import dev.tidings.spring.test.club.Admissions.Applied;
import dev.tidings.spring.test.club.Admissions.Signed;
import dev.tidings.spring.test.club.Admissions.TurnedAway;
import dev.tidings.spring.test.club.Admissions.Voted;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;

/** All tests use one key, so an event that an earlier test has left would count. */
@SpringBootTest
@AutoConfigureTidings
class WaitingSagaTest {

    private static final String ADA = "Ada";

    @Autowired
    TestMessages messages;

    @Autowired
    JdbcClient jdbc;

    @Value("${tidings.store.schema}")
    String schema = "";

    @Test
    void a_wait_without_a_timeout_stays_until_its_event() {
        messages.deliver(new Applied(ADA));

        messages.makeDue();
        assertThat(waitsWithDaysLeft()).containsExactly("signature");

        messages.deliver(new Signed(ADA));
        assertThat(waitsWithDaysLeft()).containsExactly("notice 10", "vote 30");
        assertThat(messages.published()).isEmpty();
    }

    @Test
    void early_events_count_and_each_sleep_needs_one_call() {
        messages.deliver(new Voted(ADA));
        messages.deliver(new Signed(ADA));
        messages.awaitHandled();
        messages.deliver(new Applied(ADA));

        messages.makeDue();
        assertThat(waitsWithDaysLeft()).containsExactly("moment 0");

        messages.makeDue();
        assertThat(messages.published()).containsExactly(new Admitted(ADA));
    }

    @Test
    void a_timeout_comes_closer_and_then_ends_the_wait() {
        messages.deliver(new Applied(ADA));
        messages.deliver(new Signed(ADA));

        messages.makeDue();
        assertThat(waitsWithDaysLeft()).containsExactly("vote 20");

        messages.makeDue();
        assertThat(waitsWithDaysLeft()).isEmpty();

        messages.deliver(new Voted(ADA));
        assertThat(messages.published()).containsExactly(new TurnedAway(ADA, "no vote"));
    }

    private List<String> waitsWithDaysLeft() {
        messages.awaitHandled();
        return jdbc.sql("select concat_ws(' ', step, round(extract(epoch from until - now()) / 86400)) from " + schema
                        + ".saga_wait where is_open order by step")
                .query((row, number) -> row.getString(1))
                .list();
    }
}

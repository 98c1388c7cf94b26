package dev.tidings.torture.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.ledger.Violation.Check;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events 0 and 8 have one account and one ordered queue. The queue of 2 and 16 has no order. */
@Tag("release-tools")
class ChangeJudgeTest {

    private static final Version FIRST = Version.first("shop", false);

    private static ChangeJudge judge() {
        var judge = new ChangeJudge(true);
        judge.started(FIRST, 0);
        return judge;
    }

    @Test
    void order_is_owed_for_an_account_within_an_ordered_queue() {
        assertThat(judge().judge(List.of(8, 0), 0)).extracting(Violation::check).containsExactly(Check.ORDER);
        assertThat(judge().judge(List.of(10, 16, 2, 1, 0), 0)).isEmpty();
    }

    @Test
    void the_events_of_a_removed_queue_are_owed_until_an_operator_gives_them_up() {
        var judge = judge();
        var fewer = FIRST.without(FIRST.queues().getLast());
        judge.started(fewer, 1);
        assertThat(judge.judge(List.of(0, 1), 3)).extracting(Violation::check).containsExactly(Check.LOST);

        judge.giveUp(judge.orphansOf("shop.b", fewer));

        assertThat(judge.judge(List.of(0, 1), 3)).isEmpty();
        assertThat(judge.judge(List.of(0, 1, 2, 2), 3))
                .extracting(Violation::check)
                .containsExactly(Check.TWICE);
    }
}

package dev.tidings.torture.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.torture.ledger.Evidence.Remains;
import dev.tidings.torture.ledger.Evidence.Waiting;
import dev.tidings.torture.ledger.Ledger.Entry;
import dev.tidings.torture.ledger.Violation.Check;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The judge finds each kind of violation in wrong tables, and none in correct ones. */
@Tag("release-tools")
@Tag("sample")
class JudgeTest {

    private static final long MONEY = 1_000;

    private final List<Entry> entries = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final Map<String, Integer> tries = new HashMap<>();
    private final List<String> outbox = new ArrayList<>();
    private final List<Waiting> unhandled = new ArrayList<>();
    private final Map<String, Long> queues = new HashMap<>();
    private long money = MONEY;

    @Test
    void correct_tables_have_no_violations() {
        sent("t1", Answer.ACKNOWLEDGED, Trouble.NONE);
        sent("t2", Answer.UNKNOWN, Trouble.NONE);
        sent("t3", Answer.UNKNOWN, Trouble.NONE);
        sent("t4", Answer.REFUSED, Trouble.TOO_MUCH);
        sent("t5", Answer.ACKNOWLEDGED, Trouble.REMINDED);
        everywhere("t1", 1);
        everywhere("t3", 2);
        everywhere("t5", 3);
        effect(Hop.REMINDED, "t5", 3, 0);
        effect(Hop.NOTED_BEFORE, "t5", 3, 0);
        effect(Hop.NOTED_AFTER, "t5", 3, 0);

        assertThat(judged()).isEmpty();
    }

    @Test
    void a_discarded_hopeless_transfer_is_not_a_violation() {
        sent("t1", Answer.ACKNOWLEDGED, Trouble.HOPELESS);
        effect(Hop.ACCEPTED, "t1", 1, 1);
        effect(Hop.PROJECTED, "t1", 1, 1);
        effect(Hop.AUDITED, "t1", 1, 0);
        unhandled.add(new Waiting("bank.booking", "DISCARDED", "t1", "handler-failed"));
        money -= 10;

        assertThat(judged()).isEmpty();
    }

    @Test
    void an_acknowledged_transfer_without_an_effect_is_lost() {
        sent("t1", Answer.ACKNOWLEDGED, Trouble.NONE);
        everywhere("t1", 1);
        effects.removeIf(effect -> effect.hop() == Hop.RECEIPTED);

        assertThat(violations()).containsExactly(new Violation(Check.LOST, "t1 (ACKNOWLEDGED, NONE) is not receipted"));
    }

    @Test
    void an_unknown_transfer_that_was_accepted_must_arrive_everywhere() {
        sent("t1", Answer.UNKNOWN, Trouble.NONE);
        effect(Hop.ACCEPTED, "t1", 1, 1);

        assertThat(judged()).containsExactly(Check.LOST, Check.LOST, Check.LOST, Check.LOST);
    }

    @Test
    void a_repeated_effect_is_a_violation() {
        sent("t1", Answer.ACKNOWLEDGED, Trouble.NONE);
        everywhere("t1", 1);
        effect(Hop.AUDITED, "t1", 1, 0);

        assertThat(judged()).containsExactly(Check.TWICE);
    }

    @Test
    void a_refused_transfer_has_no_effect_anywhere() {
        sent("t1", Answer.REFUSED, Trouble.NONE);
        effect(Hop.AUDITED, "t1", 1, 0);

        assertThat(judged()).containsExactly(Check.OUT_OF_NOWHERE);
    }

    @Test
    void an_effect_of_an_unsent_transfer_is_a_violation() {
        effect(Hop.AUDITED, "t9", 1, 0);

        assertThat(judged()).containsExactly(Check.OUT_OF_NOWHERE);
    }

    @Test
    void effects_in_the_wrong_order_are_a_violation() {
        sent("t1", Answer.ACKNOWLEDGED, Trouble.NONE);
        sent("t2", Answer.ACKNOWLEDGED, Trouble.NONE);
        everywhere("t1", 1);
        everywhere("t2", 2);
        effects.removeIf(effect -> effect.hop() == Hop.BOOKED);
        effect(Hop.BOOKED, "t2", 2, 1);
        effect(Hop.BOOKED, "t1", 1, 2);

        assertThat(judged()).containsExactly(Check.ORDER);
    }

    @Test
    void two_effects_with_one_version_are_a_violation() {
        sent("t1", Answer.ACKNOWLEDGED, Trouble.NONE);
        sent("t2", Answer.ACKNOWLEDGED, Trouble.NONE);
        everywhere("t1", 1);
        everywhere("t2", 2);
        effects.removeIf(effect -> effect.hop() == Hop.RECEIPTED);
        effect(Hop.RECEIPTED, "t1", 1, 1);
        effect(Hop.RECEIPTED, "t2", 2, 1);

        assertThat(judged()).containsExactly(Check.ORDER);
    }

    @Test
    void missing_money_is_a_violation() {
        money -= 1;

        assertThat(judged()).containsExactly(Check.MONEY);
    }

    @Test
    void a_missing_dead_letter_is_a_violation() {
        sent("t1", Answer.ACKNOWLEDGED, Trouble.HOPELESS);
        effect(Hop.ACCEPTED, "t1", 1, 1);
        effect(Hop.PROJECTED, "t1", 1, 1);
        effect(Hop.AUDITED, "t1", 1, 0);
        money -= 10;

        assertThat(judged()).containsExactly(Check.DEAD_LETTER);
    }

    @Test
    void an_unexpected_dead_letter_is_a_violation() {
        sent("t1", Answer.ACKNOWLEDGED, Trouble.STUMBLES);
        everywhere("t1", 1);
        unhandled.add(new Waiting("bank.audit", "DEAD", "t1", "handler-failed"));

        assertThat(judged()).containsExactly(Check.LEFT_OVER);
    }

    @Test
    void messages_left_in_outboxes_or_queues_are_violations() {
        outbox.add("transfer.accepted of a1");
        queues.put("bank.audit", 2L);
        queues.put("bank.booking", 0L);

        assertThat(judged()).containsExactly(Check.LEFT_OVER, Check.LEFT_OVER);
    }

    @Test
    void more_than_twenty_attempts_are_a_violation() {
        tries.put("t1", 21);
        tries.put("t2", 20);

        assertThat(judged()).containsExactly(Check.WASTE);
    }

    private void sent(String id, Answer answer, Trouble trouble) {
        entries.add(new Entry(new Transfer(id, "a1", "a2", 10, trouble), Instant.EPOCH, Optional.of(answer)));
    }

    private void everywhere(String id, long sequence) {
        effect(Hop.ACCEPTED, id, sequence, sequence);
        effect(Hop.PROJECTED, id, sequence, sequence);
        effect(Hop.BOOKED, id, sequence, sequence);
        effect(Hop.AUDITED, id, sequence, 0);
        effect(Hop.RECEIPTED, id, sequence, sequence);
    }

    private void effect(Hop hop, String id, long sequence, long version) {
        effects.add(new Effect(hop, id, "a1", sequence, version, 10, Instant.EPOCH));
    }

    private List<Check> judged() {
        return violations().stream().map(Violation::check).toList();
    }

    private List<Violation> violations() {
        var evidence = new Evidence(effects, money, tries, new Remains(outbox, unhandled, queues));
        return Judge.judge(entries, evidence, MONEY, Hop.withoutOwnSubscriptions());
    }
}

package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.forAWhile;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.Answers.Answer;
import dev.tidings.internal.store.Answers.Entry;
import org.junit.jupiter.api.Test;

/** Rules for the stored answers of saga participants. */
interface AnswersContract {

    Answer ANSWER = new Answer("contract.answered", "{\"a\": 1}");

    StoreFixture fixture();

    @Test
    default void a_stored_answer_comes_back_unchanged() throws Exception {
        assertThat(opened("saga", "step")).isEqualTo(Entry.EMPTY);
        kept("saga", "step", Entry.EMPTY.done(ANSWER).undone(ANSWER, 3));

        assertThat(opened("saga", "step")).isEqualTo(new Entry(false, ANSWER, ANSWER, 3));
        var after = new Entry(true, new Answer("another.done", "{}"), new Answer("another.undone", "[]"), 4);
        kept("saga", "step", after);

        assertThat(opened("saga", "step")).isEqualTo(after);
        assertThat(opened("saga", "another step")).isEqualTo(Entry.EMPTY);
        assertThat(opened("another saga", "step")).isEqualTo(Entry.EMPTY);
    }

    @Test
    default void h30_opening_an_entry_waits_for_uncommitted_work() throws Exception {
        try (var connection = begin(fixture())) {
            answers().open(connection, "saga", "step");
            var compensation = meanwhile(() -> opened("saga", "step"));
            forAWhile().until(() -> !compensation.isDone());

            answers().keep(connection, "saga", "step", Entry.EMPTY.done(ANSWER));
            connection.commit();

            assertThat(compensation.join().done()).isEqualTo(ANSWER);
        }
    }

    @Test
    default void a_begun_entry_stays_begun() throws Exception {
        kept("saga", "step", Entry.EMPTY.begin());

        assertThat(opened("saga", "step")).isEqualTo(new Entry(true, null, null, 0));
        kept("saga", "step", opened("saga", "step").done(ANSWER));
        assertThat(opened("saga", "step")).isEqualTo(new Entry(true, ANSWER, null, 0));
    }

    @Test
    default void a_rolled_back_answer_does_not_exist() throws Exception {
        try (var connection = begin(fixture())) {
            answers().open(connection, "saga", "step");
            answers().keep(connection, "saga", "step", Entry.EMPTY.done(ANSWER));
            connection.rollback();
        }

        assertThat(opened("saga", "step")).isEqualTo(Entry.EMPTY);
    }

    private Entry opened(String saga, String step) throws Exception {
        return transact(fixture(), connection -> answers().open(connection, saga, step));
    }

    private void kept(String saga, String step, Entry entry) throws Exception {
        transact(fixture(), connection -> {
            answers().open(connection, saga, step);
            answers().keep(connection, saga, step, entry);
            return entry;
        });
    }

    private Answers answers() {
        return fixture().store().answers();
    }
}

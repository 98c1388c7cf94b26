package dev.tidings.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The answers of a participant to the sagas' commands, with one entry for each step of each saga. Thread-safe. */
public interface Answers {

    /**
     * Opens an entry and locks it until the end of this transaction. Waits if another transaction has it. So a command
     * and its compensation always see each other's changes. A new entry is empty.
     */
    Entry open(Connection transaction, String saga, String step) throws SQLException;

    /** Opens an entry as {@link #open} does, and reads {@link #changedRows} in the same round trip. */
    Counted openAndCount(Connection transaction, String saga, String step) throws SQLException;

    /** Returns a number that changes whenever this transaction inserts, updates or deletes a row of the application. */
    long changedRows(Connection transaction) throws SQLException;

    /** An entry, and the {@link #changedRows} when it was opened. */
    record Counted(Entry entry, long changedRows) {}

    /** Stores an entry that this transaction has opened. */
    void keep(Connection transaction, String saga, String step, Entry entry) throws SQLException;

    /**
     * The answers for one step.
     *
     * @param begun whether the command may have had an effect, whatever its answer says
     * @param done the answer to the command; null if it is not handled yet
     * @param undone the answer to the compensation; null if it is not handled yet
     * @param round the saga's round of compensation to which {@code undone} belongs
     */
    record Entry(
            boolean begun, @Nullable Answer done, @Nullable Answer undone, int round) {

        /** The entry of a step without commands so far. */
        public static final Entry EMPTY = new Entry(false, null, null, 0);

        /** Notes that the command has had an effect, or is about to have one outside the database. */
        public Entry begin() {
            return new Entry(true, done, undone, round);
        }

        /** Notes the answer to the command. */
        public Entry done(Answer answer) {
            return new Entry(begun, answer, undone, round);
        }

        /** Returns whether the step was undone in this round or a later one. */
        public boolean isUndone(int round) {
            return undone != null && this.round >= round;
        }

        /** Returns whether the command may have had an effect that is not undone in this round. */
        public boolean needsUndoing(int round) {
            return (begun || done != null) && !isUndone(round);
        }

        /** Notes the answer to the compensation. */
        public Entry undone(Answer answer, int round) {
            return new Entry(begun, done, answer, round);
        }
    }

    /**
     * A stored answer.
     *
     * @param type the name of the reply's type on the wire
     * @param data the reply as the format writes it
     */
    record Answer(String type, String data) {}
}

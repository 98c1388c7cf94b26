package dev.tidings.torture.ledger;

/** An error that the judge found. */
public record Violation(Check check, String what) {

    public enum Check {
        /** An acknowledged transfer lacks an effect. */
        LOST("lost"),
        /** An effect happened more than once. */
        TWICE("twice"),
        /** A transfer has an effect, although it was refused or never sent. */
        OUT_OF_NOWHERE("out of nowhere"),
        /** Two effects of an account have another order than their commits. */
        ORDER("order"),
        /** Money appeared or disappeared. */
        MONEY("money"),
        /** A row or message remains without a reason. */
        LEFT_OVER("left over"),
        /** A dead letter is missing or unexpected. */
        DEAD_LETTER("dead letter"),
        /** A refusal or a trouble has no remedy that works. */
        REMEDY("remedy"),
        /** The audit has raised an alarm, or disagrees with the ledger. */
        AUDIT("audit"),
        /** The run itself had a problem, so it proves less. */
        HARNESS("harness"),
        /** A process wasted resources, for example in a loop. */
        WASTE("waste");

        private final String words;

        Check(String words) {
            this.words = words;
        }

        /** Returns whether waiting cannot repair this violation. */
        public boolean isFinal() {
            return this == TWICE || this == ORDER || this == WASTE;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    @Override
    public String toString() {
        return check + ": " + what;
    }
}

package dev.tidings.benchmarks.contender;

/** A contender whose messages the scenario publishes. */
interface OnlyConsumer extends Contender {

    @Override
    default void publish(Pace pace, Tally tally) {
        throw new UnsupportedOperationException("this contender only consumes");
    }

    @Override
    default String publishing() {
        return "";
    }

    @Override
    default void close() {}
}

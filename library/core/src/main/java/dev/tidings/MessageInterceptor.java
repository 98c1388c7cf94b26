package dev.tidings;

/**
 * Code that runs for each publish and around each handler, for example to carry a tenant between a thread and its
 * messages. Must be thread-safe. Interceptors run in the order in which they were added; the first is the outermost.
 */
public interface MessageInterceptor {

    /**
     * Returns the options for a message. Runs on the publisher's thread for each message that is published, scheduled
     * or sent as a reply, and for each event that is appended to the event store. An appended event keeps only the
     * propagated extensions. An exception reaches the publisher, and nothing is published.
     *
     * @param data an {@link EventClass.Carrier} if the event is no record
     * @param options with the extensions that the message inherits
     * @return these options, or options derived from them
     */
    default PublishOptions publishing(Record data, PublishOptions options) {
        return options;
    }

    /**
     * Runs around each call of a handler, on the handler's thread: for subscriptions, intents, sagas and projections.
     *
     * <p>The handler's transaction begins and commits inside {@link Next#run}. Only in a batch, the transaction has
     * begun before and commits later. All messages of such a batch have the same propagated extensions. With a
     * persistence context, as in JPA, there are no batches. The same holds for a {@code DataSource} that wraps or
     * extends its pool.
     *
     * <p>An exception before {@code next} fails the attempt, and so does a return without {@code next}. Afterwards the
     * outcome is fixed: a failure of the handler counts even if it is caught here, and an exception after a success is
     * only logged.
     *
     * @param message if a timer or a person moves a saga, a message of the type {@code tidings.saga-due} with the
     *     saga's extensions
     */
    default void handling(Message<?> message, Next next) throws Exception {
        next.run();
    }

    /** The further interceptors and the handler. Call one of its methods once, on the interceptor's thread, and outside any transaction of the interceptor. */
    interface Next {

        /** Runs the handler. */
        default void run() throws Exception {
            run(tx -> {});
        }

        /** Runs a preparation in the handler's transaction, and then the handler. */
        void run(Preparation preparation) throws Exception;
    }

    /** Work in a handler's transaction before the handler, such as {@code set local}. */
    @FunctionalInterface
    interface Preparation {

        /**
         * Prepares the transaction.
         *
         * @throws Exception to fail the attempt
         */
        void in(Transaction tx) throws Exception;
    }
}

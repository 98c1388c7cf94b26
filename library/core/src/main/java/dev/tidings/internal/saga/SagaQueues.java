package dev.tidings.internal.saga;

/** Names the queues of a saga. Replies have their own queue, so that many new instances do not hold them up. */
final class SagaQueues {

    private SagaQueues() {}

    /** Returns the queue for start events. */
    static String starts(String saga) {
        return "saga." + saga;
    }

    /** Returns the queue for replies to one version. An application without this version must not get them. */
    static String replies(SagaDefinition<?> saga) {
        return replies(saga.name(), saga.version());
    }

    static String replies(String saga, int version) {
        return "saga." + saga + "." + version + ".replies";
    }

    /** Returns the queue for awaited events. All versions share it, so that a retired one leaves no bound queue. */
    static String events(String saga) {
        return "saga." + saga + ".events";
    }
}

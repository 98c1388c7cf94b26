package dev.tidings.deadletter;

/**
 * The headers that Tidings adds to a message in {@code <queue>.dlq}. Their values are text, except for
 * {@link #ATTEMPTS}.
 */
public final class DeadLetterHeaders {

    /** The code of the reason: {@code handler-failed}, {@code malformed}, {@code unknown-type} and so on. */
    public static final String REASON = "tidings-dead-letter-reason";

    /** One sentence about the failure. */
    public static final String DETAIL = "tidings-dead-letter-detail";

    /** The class of the exception. Absent if there was none. */
    public static final String EXCEPTION = "tidings-dead-letter-exception";

    /** The stack trace, cut after 4,096 characters. */
    public static final String STACK = "tidings-dead-letter-stack";

    /** The number of attempts. */
    public static final String ATTEMPTS = "tidings-dead-letter-attempts";

    /** The time of the first failure, in ISO 8601. */
    public static final String FIRST_FAILURE = "tidings-dead-letter-first-failure";

    /** The time of the last failure, in ISO 8601. */
    public static final String LAST_FAILURE = "tidings-dead-letter-last-failure";

    /** The exchange of the original message; empty for the default exchange. */
    public static final String ORIGIN_EXCHANGE = "tidings-dead-letter-origin-exchange";

    /** The routing key of the original message. */
    public static final String ORIGIN_ROUTING_KEY = "tidings-dead-letter-origin-routing-key";

    /** The queue that delivered the message. */
    public static final String ORIGIN_QUEUE = "tidings-dead-letter-origin-queue";

    private DeadLetterHeaders() {}
}

package dev.tidings.micrometer;

/**
 * The names of all metrics and their tags. Names that begin with {@code messaging} follow the semantic conventions of
 * OpenTelemetry for messaging, version 1.44, which are still in development.
 *
 * @see <a href="https://opentelemetry.io/docs/specs/semconv/messaging/messaging-metrics/">Semantic conventions</a>
 */
final class MetricNames {

    static final String OPERATION_DURATION = "messaging.client.operation.duration";
    static final String SENT_MESSAGES = "messaging.client.sent.messages";
    static final String CONSUMED_MESSAGES = "messaging.client.consumed.messages";
    static final String PROCESS_DURATION = "messaging.process.duration";

    static final String CRITICAL_TIME = "tidings.message.critical.time";
    static final String TROUBLE = "tidings.trouble";
    static final String PENDING = "tidings.pending";
    static final String OLDEST_AGE = "tidings.oldest.age";
    static final String AGE_BUDGET = "tidings.age.budget";
    static final String DUPLICATES = "tidings.inbox.duplicates";
    static final String RETRIES = "tidings.retries";
    static final String DEAD_LETTERS = "tidings.deadletters";
    static final String SUBSCRIPTION_EXPECTED = "tidings.subscription.expected";
    static final String HANDLERS_BUSY = "tidings.handlers.busy";
    static final String HANDLERS_STUCK = "tidings.handlers.stuck";
    static final String BREAKER_STATE = "tidings.circuitbreaker.state";
    static final String LANES_OWNED = "tidings.lanes.owned";
    static final String BROKER_CONNECTED = "tidings.broker.connected";

    static final String SYSTEM = "messaging.system";
    static final String OPERATION_NAME = "messaging.operation.name";
    static final String OPERATION_TYPE = "messaging.operation.type";
    static final String DESTINATION = "messaging.destination.name";
    static final String ERROR_TYPE = "error.type";
    static final String CERTAINTY = "certainty";
    static final String CODE = "code";
    static final String PLACE = "place";
    static final String REASON = "reason";
    static final String STATE = "state";

    static final String RABBITMQ = "rabbitmq";
    static final String NO_ERROR = "none";

    private MetricNames() {}
}

package dev.tidings.rabbitmq;

/** The handling of exchanges, queues and bindings at the start and after each reconnect. */
public enum TopologyMode {

    /** Declares all of them. The user needs permission to configure them. */
    DECLARE,

    /**
     * Only checks that exchanges and queues exist, for a user who may not configure them. AMQP cannot check bindings,
     * types and arguments. From RabbitMQ 4.2.6 on, a check needs a permission on the exchange or queue; without it,
     * Tidings logs a warning and goes on.
     */
    VERIFY,

    /** Neither declares nor checks anything. */
    OFF
}

package dev.tidings.torture.world;

/** The kind of server that holds the queues. */
public enum Transport {
    RABBITMQ,
    POSTGRES,
    KAFKA
}

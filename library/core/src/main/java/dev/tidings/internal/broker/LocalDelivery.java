package dev.tidings.internal.broker;

/**
 * The port of a broker that may give a first copy to a consumer in this process before it stores
 * it. Its verdict then comes a little later, and says that the message is acknowledged or stored.
 */
public interface LocalDelivery {

    /** Stores what is open, because somebody waits for a verdict. Returns at once. */
    void confirmNow();
}

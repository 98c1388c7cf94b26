package dev.tidings.internal.broker;

/**
 * The delivery of a first copy to a consumer in this process, before the broker stores it. The verdict then comes a
 * little later, and says that the message is acknowledged or stored.
 */
public interface LocalDelivery {

    /** For a broker that stores each message first. */
    LocalDelivery NEVER = new LocalDelivery() {
        @Override
        public boolean isPossible() {
            return false;
        }

        @Override
        public void confirmNow() {}
    };

    /** Returns whether a message may have been handled although the broker has never had it. */
    boolean isPossible();

    /** Stores what is open, because somebody waits for a verdict. Returns at once. */
    void confirmNow();
}

package dev.tidings.rabbitmq;

import java.io.IOException;

/** All channels that client and broker agreed on are in use. */
final class NoChannelException extends IOException {

    private static final long serialVersionUID = 1;

    NoChannelException(int most) {
        super("all " + most + " channels of the connection are in use; raise channel_max on the broker");
    }
}

package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConfirmListener;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Return;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.internal.background.AllSteps;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A channel in confirm mode. Several publishes can wait for confirms at the same time, and each gets a verdict, at the
 * latest when the connection closes.
 *
 * <p>If only the channel closes, unwritten publishes wait for {@linkplain #handOverTo its successor}. If a message was
 * the cause, the publishes in flight are {@linkplain #suspects() suspects}.
 */
final class ConfirmingChannel {

    private static final int BASIC = 60;
    private static final int PUBLISH = 40;
    private static final int LOOK_MILLIS = 50;

    private final Channel channel;
    private final PendingConfirms confirms;
    private final Outbound outbound;

    private ConfirmingChannel(Channel channel, Duration timeout, Listener listener) {
        this.channel = channel;
        this.confirms = new PendingConfirms(timeout, listener::refused);
        this.outbound = new Outbound(channel, Gathering.of(channel.getConnection()), confirms, timeout);
    }

    /** A listener to events of a channel. It runs on a thread of the connection, which it must not block. */
    @FunctionalInterface
    interface Listener {

        /** Called when client or broker has closed the channel. */
        void closed(ShutdownSignalException signal);

        /** Called when the broker has refused a message and left the channel open. */
        default void refused() {}
    }

    /**
     * Opens a channel.
     *
     * @param timeout how long a publish waits for its confirm, and how long a write may take before the socket is
     *     closed
     */
    @SuppressWarnings("CatchingUnchecked") // only this method can close the channel
    static ConfirmingChannel open(Connection connection, Duration timeout, Listener listener) throws IOException {
        var channel = Channels.open(connection);
        try {
            var confirming = new ConfirmingChannel(channel, timeout, listener);
            confirming.listen();
            channel.confirmSelect();
            confirming.work(listener);
            return confirming;
        } catch (Throwable e) {
            channel.abort();
            throw e;
        }
    }

    /** Returns whether the broker closed only the channel, because of a publish on it. */
    static boolean isBecauseOfAMessage(ShutdownSignalException signal) {
        return !signal.isHardError()
                && !signal.isInitiatedByApplication()
                && signal.getReason() instanceof AMQP.Channel.Close close
                && close.getClassId() == BASIC
                && close.getMethodId() == PUBLISH;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    int frameMax() {
        return channel.getConnection().getFrameMax();
    }

    /** Returns the broker's reply code; 0 if the channel is open or the broker did not close it. */
    int closedBecauseOf() {
        var signal = channel.getCloseReason();
        return signal != null && signal.getReason() instanceof AMQP.Channel.Close close ? close.getReplyCode() : 0;
    }

    String reason() {
        return reason(channel.getCloseReason());
    }

    private static String reason(@Nullable ShutdownSignalException signal) {
        return signal == null ? "it is open" : Reason.of(signal);
    }

    void add(Publish publish) {
        outbound.add(publish);
    }

    /**
     * Returns the publishes in flight when a message closed this channel, in their order. One of them is the cause. The
     * broker may have those before it, and does not have those after it. They have no verdict yet, so the caller must
     * settle them.
     */
    List<Publish> suspects() {
        outbound.awaitWriter();
        return confirms.abandon();
    }

    /** Returns the publishes that were not written before the channel closed, in their order. */
    List<Publish> unsent() {
        return outbound.unsent();
    }

    /** Hands over all unwritten and later publishes to the next channel, in order. */
    void handOverTo(ConfirmingChannel next) {
        outbound.handOverTo(next.outbound);
    }

    /** Settles all remaining publishes. */
    void giveUp() {
        confirms.channelClosed();
        outbound.giveUp();
    }

    /** Closes the channel when each publish has its verdict. Late publishes go to the successor. */
    void retire(ConfirmingChannel successor) {
        Thread.ofVirtual().name("tidings-retired-channel").start(() -> {
            try {
                while (channel.isOpen() && !confirms.isEmpty()) Thread.sleep(LOOK_MILLIS);
                channel.abort();
            } catch (InterruptedException | IOException e) {
                // closed below, or with its connection
            } finally {
                handOverTo(successor);
                confirms.channelClosed();
            }
        });
    }

    /** Closes the channel and settles all remaining publishes. */
    void close() throws IOException {
        try {
            channel.abort();
        } finally {
            giveUp();
        }
    }

    private void listen() {
        channel.addReturnListener((Return returned) ->
                confirms.returned(returned.getExchange(), returned.getRoutingKey(), returned.getProperties()));
        channel.addConfirmListener(new ConfirmListener() {
            @Override
            public void handleAck(long number, boolean multiple) {
                confirms.acked(number, multiple);
            }

            @Override
            public void handleNack(long number, boolean multiple) {
                confirms.nacked(number, multiple);
            }
        });
    }

    private void work(Listener listener) {
        var deadlines = new Deadlines(this::look);
        channel.addShutdownListener(
                signal -> { // called at once if the channel is already closed
                    // Runs all steps, because a failed verdict must not prevent the next channel.
                    AllSteps.run(List.of(
                            deadlines::close,
                            () -> settleInFlight(signal),
                            outbound::channelClosed,
                            () -> listener.closed(signal)));
                });
        outbound.start(); // last, because a failure after it would leave threads behind
    }

    /** Settles publishes in flight, except suspects: the owner of the next channel does so. */
    private void settleInFlight(ShutdownSignalException signal) {
        if (signal.isHardError()) giveUp();
        else if (!isBecauseOfAMessage(signal)) confirms.channelClosed();
    }

    /** Called ten times a second. */
    private void look() {
        long now = System.nanoTime();
        confirms.expire(now);
        outbound.look(now);
    }
}

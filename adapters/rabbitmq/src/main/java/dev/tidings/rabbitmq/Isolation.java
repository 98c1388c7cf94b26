package dev.tidings.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import dev.tidings.spi.PublishOutcome;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A search for the publish that makes the broker close its channel, because AMQP 0-9-1 does not name it. The search
 * sends half of the suspects again on a separate channel, then half of that half. A message that the broker already had
 * may then be in its queue twice, with the same id.
 */
final class Isolation {

    /** Enough for eleven culprits among a thousand. The limit also protects a broker that closes every channel. */
    private static final int MOST_TRIALS = 256;

    private final Channels channels;
    private final Culprits culprits;
    private final Deque<List<Publish>> groups = new ArrayDeque<>();

    interface Channels {
        ConfirmingChannel open(ConfirmingChannel.Listener listener) throws IOException;
    }

    /** Gets each culprit before its sender gets the verdict. */
    interface Culprits {
        void found(Publish publish, Refusal refusal);
    }

    /** @param code the broker's reply code */
    record Refusal(int code, String reason) {

        PublishOutcome outcome() {
            return new PublishOutcome.Refused(reason);
        }
    }

    Isolation(Channels channels, Culprits culprits) {
        this.channels = channels;
        this.culprits = culprits;
    }

    /**
     * Tries one publish.
     *
     * @return the refusal if the broker closed the channel because of the publish; null if it has a verdict
     * @throws IOException if the connection is lost; an unsent publish then has no verdict
     */
    static @Nullable Refusal alone(Channels channels, Publish publish) throws IOException {
        return new Trial(channels, List.of(publish)).refusal();
    }

    /**
     * Finds the culprits. Each suspect has a verdict afterwards, even after an exception.
     *
     * @throws IOException if the connection is lost
     */
    void resolve(List<Publish> suspects) throws IOException {
        try {
            suspects.forEach(Publish::suspected);
            split(suspects);
            for (int trials = 0; trials < MOST_TRIALS && !groups.isEmpty(); trials++) examine(groups.pop());
        } finally {
            for (var publish : suspects) publish.settle(Publish.AGAIN);
        }
    }

    private void examine(List<Publish> group) throws IOException {
        var trial = new Trial(channels, group);
        var refusal = trial.refusal();
        if (refusal == null) return;
        if (!trial.unsent.isEmpty()) groups.push(trial.unsent);
        if (trial.sent.size() > 1) {
            split(trial.sent);
        } else if (!trial.sent.isEmpty()) {
            var culprit = trial.sent.getFirst();
            culprits.found(culprit, refusal);
            culprit.settle(refusal.outcome());
        }
    }

    /** Examines the first half first, to keep the order. */
    private void split(List<Publish> group) {
        int half = (group.size() + 1) / 2;
        if (half < group.size()) groups.push(group.subList(half, group.size()));
        groups.push(group.subList(0, half));
    }

    /** One group of publishes on a separate channel, until all have a verdict or the broker closes it. */
    private static final class Trial {

        private final CompletableFuture<ShutdownSignalException> closed = new CompletableFuture<>();
        private List<Publish> sent = List.of();
        private List<Publish> unsent = List.of();
        private final ConfirmingChannel channel;
        private final List<Publish> group;

        Trial(Channels channels, List<Publish> group) throws IOException {
            this.group = group;
            this.channel = channels.open(closed::complete);
        }

        /** Runs the trial. Without a refusal, each publish has its verdict, even if this throws. */
        @Nullable
        Refusal refusal() throws IOException {
            ShutdownSignalException signal = null;
            try {
                signal = send();
            } finally {
                if (signal == null || !ConfirmingChannel.isBecauseOfAMessage(signal)) channel.close();
            }
            if (signal == null) return null;
            if (signal.isHardError()) throw new IOException(Reason.of(signal), signal);
            if (!ConfirmingChannel.isBecauseOfAMessage(signal)) return null;
            sent = channel.suspects();
            unsent = channel.unsent();
            return new Refusal(((AMQP.Channel.Close) signal.getReason()).getReplyCode(), Reason.of(signal));
        }

        /** @return the reason if the channel closed; null if each publish has its verdict */
        private @Nullable ShutdownSignalException send() {
            for (var publish : group) {
                publish.unclaim();
                channel.add(publish);
            }
            var verdicts = group.stream().map(Publish::settled).toArray(CompletableFuture<?>[]::new);
            CompletableFuture.anyOf(CompletableFuture.allOf(verdicts), closed).join();
            return closed.getNow(null);
        }
    }
}

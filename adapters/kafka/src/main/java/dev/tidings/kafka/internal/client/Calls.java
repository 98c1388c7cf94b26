package dev.tidings.kafka.internal.client;

import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.text.LogText;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bounded waits for Kafka's clients, and the meaning of their exceptions. */
public final class Calls {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final int DEEPEST_CAUSE = 10;

    private Calls() {}

    /** @throws KafkaException the failure of the call */
    public static <T extends @Nullable Object> T answer(Future<T> call) {
        try {
            return call.get(ClientSettings.PATIENCE.toSeconds() + 1, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException failure ? failure : new KafkaException(e);
        } catch (java.util.concurrent.TimeoutException e) {
            throw new TimeoutException("Kafka did not answer", e);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    public static void awaitDeletion(Future<Void> call) {
        try {
            answer(call);
        } catch (GroupIdNotFoundException e) {
            // The group has expired, or never had a member.
        }
    }

    /** Returns whether the failure may end without a person. */
    public static boolean isOutage(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof RetriableException
                        || cause instanceof InterruptException
                        || String.valueOf(cause.getMessage()).startsWith("No resolvable bootstrap urls"));
    }

    /** Returns whether an admin client may repeat this failure for minutes, without asking a server. */
    public static boolean disablesAdmin(Throwable failure) {
        return failure instanceof AuthenticationException || failure instanceof UnsupportedVersionException;
    }

    public static String reasonOf(Throwable failure) {
        var reason = causes(failure)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(": "));
        // The parser's errors quote words of the setting, which may be a part of the password.
        if (reason.contains("JAAS config")) return "sasl.jaas.config is missing or malformed";
        return LogText.of(reason.isEmpty() ? failure.getClass().getSimpleName() : reason.replaceFirst("\\.$", ""));
    }

    private static Stream<Throwable> causes(Throwable failure) {
        var causes = new ArrayList<Throwable>();
        for (var cause = failure; cause != null && causes.size() < DEEPEST_CAUSE; cause = cause.getCause())
            causes.add(cause);
        return causes.stream();
    }

    @SuppressWarnings({"deprecation", "removal"}) // clients before 4.1 have no other way
    public static void close(KafkaConsumer<?, ?> consumer, Duration atMost) {
        try {
            consumer.close(atMost);
        } catch (KafkaException e) {
            log.debug("cannot close a consumer: {}", reasonOf(e));
        }
    }

    /** Returns a loop on a platform thread, because Kafka's clients block in native code. */
    public static BackgroundTask loop(String name, BackgroundTask.Pass pass) {
        return BackgroundTask.onOwnThread(
                name, Environment.system(), new FailurePauses(Duration.ofMillis(100), Duration.ofSeconds(5)), pass);
    }
}

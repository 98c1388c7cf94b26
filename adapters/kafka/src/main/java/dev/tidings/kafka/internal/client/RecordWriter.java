package dev.tidings.kafka.internal.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends records, and replaces a producer that may be unusable. Thread-safe.
 *
 * <p>If a login fails while a producer asks for its id, it never asks again, and its records only time out. A missing
 * right on the cluster, an unsupported version and an unexpected answer can leave it in a state of error.
 */
public final class RecordWriter {
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(3);

    private final OnDemand<Session> sessions;
    private final ClientState state;
    private volatile @Nullable Refusal refusal;

    private static final class Session {
        final KafkaProducer<byte[], byte[]> producer;
        final AtomicLong confirms = new AtomicLong();
        volatile boolean isBroken;

        Session(KafkaProducer<byte[], byte[]> producer) {
            this.producer = producer;
        }
    }

    /** The next records get the same answer for a while, so that not each of them creates a producer. */
    private record Refusal(KafkaException failure, String topic, long at) {
        boolean isRecent() {
            return System.nanoTime() - at < AFTER_REFUSAL.toNanos();
        }
    }

    public RecordWriter(ClientSettings settings, ClientState state) {
        this.sessions = new OnDemand<>(
                () -> new Session(settings.newProducer()), session -> session.producer.close(Duration.ofSeconds(2)));
        this.state = state;
    }

    public Future<Void> send(ProducerRecord<byte[], byte[]> record) {
        var confirm = new CompletableFuture<Void>();
        send(record, failure -> {
            if (failure == null) confirm.complete(null);
            else confirm.completeExceptionally(failure);
        });
        return confirm;
    }

    /** @param verdict gets null for a confirm. It runs on the caller's thread only if the record was not sent */
    public void send(ProducerRecord<byte[], byte[]> record, Consumer<@Nullable Exception> verdict) {
        var last = refusal;
        if (last != null && last.isRecent()) {
            verdict.accept(last.failure());
            return;
        }
        var topic = record.topic();
        var session = session(topic);
        long confirms = session.confirms.get();
        try {
            var unused = session.producer.send(record, (written, failure) -> {
                if (failure == null) session.confirms.incrementAndGet();
                else if (failure instanceof TimeoutException && session.confirms.get() == confirms)
                    session.isBroken = true;
                verdict.accept(
                        failure instanceof KafkaException e && isFatal(e) ? refused(session, topic, e) : failure);
            });
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException | IllegalStateException e) { // it is in its state of error, or was just closed
            session.isBroken = true;
            verdict.accept(
                    e.getCause() instanceof KafkaException cause
                            ? refused(session, topic, cause)
                            : new DisconnectException(e));
        }
    }

    private Session session(String topic) {
        sessions.discardIf(session -> session.isBroken);
        try {
            return sessions.get();
        } catch (KafkaException e) {
            if (!Calls.isOutage(e)) cannotLogIn(topic, e);
            throw e;
        }
    }

    private static boolean isFatal(KafkaException failure) {
        return failure instanceof AuthenticationException
                || failure instanceof ClusterAuthorizationException
                || failure instanceof UnsupportedVersionException;
    }

    private KafkaException refused(Session session, String topic, KafkaException failure) {
        session.isBroken = true;
        var explained = failure instanceof ClusterAuthorizationException
                ? new ClusterAuthorizationException(
                        "the user lacks the right for idempotent writes. Grant Write on the topic " + topic
                                + ". Some servers also need IdempotentWrite on the cluster, on Amazon MSK kafka-cluster:WriteDataIdempotently")
                : failure;
        if (failure instanceof AuthenticationException) cannotLogIn(topic, failure);
        else refusal = new Refusal(explained, topic, System.nanoTime());
        return explained;
    }

    private void cannotLogIn(String topic, KafkaException failure) {
        refusal = new Refusal(failure, topic, System.nanoTime());
        state.producerRefused(Calls.reasonOf(failure));
    }

    /** Closes a broken producer, and repeats a refused login, because the relay sends nothing until the status is good. */
    public void repair() {
        sessions.discardIf(session -> session.isBroken);
        var last = refusal;
        if (last == null || last.isRecent() || !state.isProducerRefused()) return;
        try {
            sessions.get().producer.partitionsFor(last.topic());
            state.producerAdmitted();
        } catch (AuthorizationException | InvalidTopicException | TimeoutException e) {
            state.producerAdmitted(); // no longer a matter of the login
        } catch (KafkaException e) {
            sessions.discard();
            cannotLogIn(last.topic(), e);
        }
    }

    /** Closes the producer. The next record creates another one. */
    public void discard() {
        sessions.discard();
    }

    public void close() {
        sessions.close();
    }
}

package dev.tidings.e2e.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.tidings.Backoff;
import dev.tidings.BinaryMode;
import dev.tidings.Codec;
import dev.tidings.EventClass;
import dev.tidings.EventRefusedException;
import dev.tidings.EventType;
import dev.tidings.ForeignMessage;
import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.RetryAfter;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;

/** The part of the dumps that format 6 adds: a forwarder, accepted messages, a codec, and events without a queue. */
record Ferry(Sql sql, Handlers handlers) {

    static final String HOLD = "hold";
    static final String FORWARDER = "to-port";
    static final PublishOptions OF_ACME = PublishOptions.none().extension("tenant", "acme");

    /** No valid UTF-8, and with a zero byte. */
    private static final byte[] SCHEMA = {0, (byte) 0xff, (byte) 0xc3};

    enum Handlers {
        WORK,
        /** A subject that ends in "dead" becomes a dead letter, and each other one waits for a retry. */
        FAIL,
        HANG
    }

    /** Has a codec. */
    record Stowed(String crate, int step) {}

    /** Leaves through the forwarder. */
    @EventType("ferry.sailed")
    record Sailed(@Subject String ferry, int step) {}

    /** Comes from another system. */
    @EventType("toll.paid")
    record Paid(@Subject String car, int step) {}

    /** Loses its only subscriber. */
    @BinaryMode
    @EventType("buoy.moved")
    record Drifted(@Subject String buoy, int step) {}

    @EventType("crossing.booked")
    record Booked(@Subject String crossing) {}

    @EventType("crossing.boarded")
    record Boarded(@Subject String crossing) {}

    /** The body is the schema, the step and the crate. A header repeats the schema. */
    private static final class Packed implements Codec<Stowed> {

        @Override
        public byte[] encode(Stowed event, String exchange, Map<String, byte[]> headers) {
            headers.put("schema", SCHEMA);
            return bytesOf(event);
        }

        @Override
        public Stowed decode(byte[] body, String exchange, Map<String, byte[]> headers) {
            int size = SCHEMA.length;
            if (!Arrays.equals(headers.get("schema"), SCHEMA) || !Arrays.equals(body, 0, size, SCHEMA, 0, size))
                throw new IllegalStateException("the bytes have changed");
            return new Stowed(new String(body, size + 1, body.length - size - 1, UTF_8), body[size]);
        }

        static byte[] bytesOf(Stowed event) {
            var bytes = ("\0".repeat(SCHEMA.length + 1) + event.crate()).getBytes(UTF_8);
            System.arraycopy(SCHEMA, 0, bytes, 0, SCHEMA.length);
            bytes[SCHEMA.length] = (byte) event.step();
            return bytes;
        }
    }

    Tidings.Builder in(Tidings.Builder application) {
        var hold = queue(HOLD)
                .deadLetterOn(IllegalArgumentException.class)
                .on(
                        Stowed.class,
                        (message, tx) -> apply(tx, message, message.data().step()))
                .on(
                        Paid.class,
                        (message, tx) -> apply(tx, message, message.data().step()));
        return application
                .event(EventClass.of(Stowed.class, "cargo.stowed")
                        .subject(Stowed::crate)
                        .codec(new Packed()))
                .types(Sailed.class, Drifted.class)
                .subscribe(hold)
                .subscribe(Subscription.of(FORWARDER).forward("ferry.events", "#", this::send));
    }

    /** Its effects end in the tenant, which travels in a header. */
    static Subscription buoys() {
        return queue("buoys").on(Drifted.class, (message, tx) -> {
            var drifted = message.data();
            Depot.write(tx, drifted.buoy() + " " + drifted.step() + "/" + tenantOf(message));
        });
    }

    /** Its last event has the tenant of its first one. */
    static Saga<Booked> saga() {
        return Saga.named("crossing", 1, Booked.class)
                .startedBy(Booked.class, Booked::crossing, booked -> booked)
                .waitFor(
                        "boarding",
                        Booked::crossing,
                        wait -> wait.on(Boarded.class, Boarded::crossing, (s, event) -> Outcome.proceed(s))
                                .withoutTimeout())
                .completedBy(Drifted.class, s -> new Drifted(s.crossing(), 1));
    }

    /** Accepts two messages for the subject: one in JSON, and one for the codec. */
    static void accept(Tidings tidings, String subject) {
        var json = "{\"car\":\"" + subject + "\",\"step\":1}";
        var packed = Packed.bytesOf(new Stowed(subject, 2));
        var now = Instant.now();
        tidings.accept(
                HOLD,
                ForeignMessage.of("urn:toll", subject + "-1", "toll.paid", json).time(now));
        tidings.accept(
                HOLD,
                ForeignMessage.of("urn:toll", subject + "-2", "cargo.stowed", packed)
                        .binaryHeader("schema", SCHEMA)
                        .subject(subject)
                        .time(now));
    }

    /** Publishes two events for the codec and two for the forwarder. The subjects end in {@code place}. */
    static void publish(Transaction tx, String place) {
        for (int step = 1; step <= 2; step++) {
            tx.publish(new Stowed("coded-" + place, step));
            tx.publish(new Sailed("forwarded-" + place, step));
        }
    }

    private static Subscription queue(String name) {
        return Subscription.of(name).ordered().retry(Backoff.fixed(Depot.SOON).attempts(3));
    }

    private static String tenantOf(Message<?> message) {
        return message.extensions().getOrDefault("tenant", "nobody");
    }

    private void apply(Transaction tx, Message<?> message, int step) throws SQLException, InterruptedException {
        var subject = requireNonNull(message.subject());
        if (handlers == Handlers.HANG) new CountDownLatch(1).await();
        if (handlers == Handlers.FAIL)
            throw subject.endsWith("dead")
                    ? new IllegalArgumentException("never")
                    : new IllegalStateException("not now");
        Depot.write(tx, subject + " " + step);
    }

    private CompletionStage<Void> send(ForwardedEvent event) throws SQLException {
        if (handlers == Handlers.HANG) return new CompletableFuture<>();
        if (handlers == Handlers.FAIL)
            throw event.key().endsWith("dead")
                    ? new EventRefusedException("never")
                    : new RetryAfter(Depot.SOON, new IllegalStateException("not now"));
        sql.run("insert into public.effect (what) values ('%s ' || ('%s'::json ->> 'step'))"
                .formatted(event.key(), event.data()));
        return completedFuture(null);
    }
}

package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.internal.monitoring.HeldMessage;
import dev.tidings.internal.publish.Copy;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.internal.subscription.HandledTypes;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.IncomingMessage;
import java.sql.Connection;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A message to handle now: the broker delivered it, or it came back from the store. Used by one thread at a time. */
public abstract sealed class InboundMessage implements HandledTypes.Asked {

    private final MessageReader reader;
    private @Nullable Content content;
    private boolean isHandedOut;
    private boolean isForOtherVersion;
    private @Nullable Instant notBefore;

    /** Null unless the message is bare. It is made once, because its id may be random. */
    private @Nullable IncomingMessage translated;

    private volatile LookAhead.@Nullable Early early;

    private volatile CurrentServer.Mark serverMark = CurrentServer.Mark.NONE;
    private volatile @Nullable EventLink link;
    private volatile boolean hasReadLink;
    private volatile boolean isInTurn;
    private volatile @Nullable MixedReturns mixedWith;
    private volatile boolean isAfterAllEarlier;
    private boolean isFollower;

    private InboundMessage(MessageReader reader) {
        this.reader = reader;
    }

    /** Returns the message in bytes. */
    @Override
    public abstract IncomingMessage incoming();

    /** Returns whether it can still be settled here. If not, the broker delivers it again. */
    public abstract boolean open();

    /** Settles a message that took effect or is stored elsewhere. */
    public abstract void done();

    /** Gives back a message that no handler has completed, for another consumer. */
    public abstract void giveBack();

    /** Leaves a message after an internal error. It comes again when its claim or its connection ends. */
    public abstract void abandon();

    /** Returns the number of the next attempt, 1 for the first. */
    public abstract int attempt();

    /** Returns null for a message from the broker. */
    public abstract @Nullable Claimed claim();

    /** Returns whether an earlier attempt may have begun that the store does not know of. */
    public abstract boolean redelivered();

    /** Returns whether the delivery must leave this instance without an attempt. */
    public boolean isRecalled() {
        return false;
    }

    /** Reports that the message is safe without its delivery, although no handler has run. */
    public void postponed() {}

    /** Reports that the attempts go on with a stored copy, for which other instances do not wait. */
    public void adopted() {}

    /** Reports that an attempt waits for the broker or the database. */
    public void stalled() {}

    /** Reports that this instance does nothing more with the message. Call it once. */
    public void ended() {}

    /** Sets whether {@link #giveBack()} leaves the delivery to the thread that postpones it. */
    public void reserve(boolean isReserved) {}

    /** Returns the message in bytes. A bare one has the attributes that its subscription has found. */
    public final IncomingMessage withAttributes() {
        return translated == null ? incoming() : translated;
    }

    /** Sets the earliest time at which it can have been published, before another thread gets it. Null if unknown. */
    public final void publishedAfter(@Nullable Instant notBefore) {
        this.notBefore = notBefore;
    }

    /** Returns its times without decoding it. Any thread may call this, because a content is immutable. */
    public final HeldMessage times() {
        var message = decoded();
        return new HeldMessage(incoming().properties().timestamp(), message == null ? null : message.time(), notBefore);
    }

    /** Returns null if nobody has decoded it yet, or if it is unreadable. Any thread may call this. */
    public final @Nullable Message<?> decoded() {
        var read = content;
        return read == null ? null : read.message();
    }

    /** Returns the link in its headers, or null. Any thread may call this. */
    final @Nullable EventLink link() {
        if (!hasReadLink) {
            link = EventLink.in(incoming().properties());
            hasReadLink = true;
        }
        return link;
    }

    /** Notes that this event has no link, and has come while no other instance reads its queue. */
    public final void cameInTurn() {
        isInTurn = true;
    }

    public final boolean isInTurn() {
        return isInTurn;
    }

    /** Notes that this event has no link, and that the broker may have changed its place. */
    public final void cameMixed(MixedReturns with) {
        mixedWith = with;
    }

    final @Nullable MixedReturns mixedWith() {
        return mixedWith;
    }

    /** Notes that each earlier message of the queue is settled, or has come to this instance. */
    public final void cameAfterAllEarlier() {
        isAfterAllEarlier = true;
    }

    final boolean isAfterAllEarlier() {
        return isAfterAllEarlier;
    }

    final void storedAsFollower() {
        isFollower = true;
    }

    /** Returns whether it now waits in the store for its predecessor. */
    public final boolean isStoredAsFollower() {
        return isFollower;
    }

    /** Returns the {@code nanoTime} at which the broker delivered it; null for a stored message. */
    public @Nullable Long cameAt() {
        return null;
    }

    /** Returns the question that another thread has asked the inbox for this message. Any thread may call this. */
    final LookAhead.@Nullable Early early() {
        return early;
    }

    final void early(LookAhead.Early early) {
        this.early = early;
    }

    final MessageReader reader() {
        return reader;
    }

    final CurrentServer.Mark serverMark() {
        return serverMark;
    }

    final void serverMark(CurrentServer.Mark mark) {
        serverMark = mark;
    }

    /** A yes lasts for this delivery, because the source of a bare message depends on it. */
    @Override
    public final boolean isForOtherVersion(BooleanSupplier question) {
        if (!isForOtherVersion) isForOtherVersion = question.getAsBoolean();
        return isForOtherVersion;
    }

    final boolean isBare() {
        return translated != null;
    }

    final void translateTo(IncomingMessage cloudEvent) {
        translated = cloudEvent;
    }

    @SuppressWarnings("ReferenceEquality") // a CloudEvent comes back as it is
    final void translateWith(BareMessages bare) {
        if (translated != null) return;
        var cloudEvent = bare.asCloudEvent(this);
        if (cloudEvent != incoming()) translated = cloudEvent;
    }

    /** Returns the message as far as it can be read, for its attributes. Decodes it if nobody has. */
    public final Content content() {
        var known = content;
        if (known == null) {
            known = reader.read(this);
            content = known;
        }
        return known;
    }

    /**
     * Returns the message for one attempt. Each attempt gets its own data, because an earlier handler may have changed
     * a list.
     */
    public final Content contentForAttempt() {
        if (isHandedOut) content = null;
        isHandedOut = true;
        return content();
    }

    /** Returns the content of an attempt with the data that a codec reads. It may wait for the codec. */
    public final Content withData(Content read) throws InterruptedException {
        if (!read.awaitsCodec()) return read;
        var whole = reader.coded().decoded(read, incoming());
        if (whole.failure() == null) content = whole;
        return whole;
    }

    /**
     * Returns the message for a handler that begins now. Personal data is decrypted again, because the person may have
     * been erased while the message waited. Any thread may call this.
     *
     * @param read the content for this attempt, without a failure
     * @param transaction gives the connection for the keys; null to take one from the pool
     */
    public final Message<?> forHandler(Content read, @Nullable Supplier<Connection> transaction) {
        var message =
                read.isPersonal() ? reader.readAgain(withAttributes(), transaction) : requireNonNull(read.message());
        return message.withHeaders(incoming().properties().headers());
    }

    /** Decodes the message for its place in the order. An unreadable record still has its key. */
    public final @Nullable String subject() {
        var message = content().message();
        return message == null ? ForeignRecords.keyOf(incoming()) : message.subject();
    }

    /** Returns the message as the store keeps it. */
    public final UnhandledMessage unhandled(boolean blocking) {
        var message = content().message();
        var given = incoming();
        var properties = Copy.unmarked(given.properties());
        // The operator's tools then know that the body is no text.
        if (properties.contentType() == null
                && message != null
                && reader.coded().covers(message.type())) properties = properties.contentType(CodedBody.CONTENT_TYPE);
        var kept = new IncomingMessage(given.queue(), given.exchange(), given.routingKey(), properties, given.body());
        if (message != null) return UnhandledMessage.of(kept, message, blocking);
        var known = withAttributes().properties();
        var subject = subject();
        return new UnhandledMessage(
                kept, null, known.type(), subject, known.correlationId(), blocking && subject != null);
    }

    /**
     * Returns queue, type and ids for a log line. Before decoding, they come from the transport, where some publishers
     * omit them.
     */
    @Override
    public final String toString() {
        var message = content == null ? null : content.message();
        if (message != null) return describe(message.type(), message.id(), message.correlationId());
        var claim = claim();
        if (claim != null) {
            var kept = claim.message();
            var key = kept.key();
            return describe(kept.type(), key == null ? null : key.id(), kept.correlationId());
        }
        var properties = withAttributes().properties();
        return describe(properties.type(), properties.messageId(), properties.correlationId());
    }

    private String describe(@Nullable String type, @Nullable String id, @Nullable String correlation) {
        return incoming().queue() + " type=" + LogText.of(type) + " id=" + LogText.of(id) + " correlation="
                + LogText.of(correlation);
    }

    /** A message that the broker delivered. */
    static final class FromBroker extends InboundMessage {

        private final Delivery delivery;
        private final HeldDeliveries held;
        private final long cameAt;
        private volatile Custody custody = Custody.HELD;

        /** The one who is responsible for a delivery. A queue can postpone or must adopt, never both. */
        private enum Custody {
            /** The worker that takes it. */
            HELD,
            /** The thread that postpones it at a stop. */
            RESERVED,
            /** The worker that goes on with a stored copy. The consumer must keep its queue meanwhile. */
            ADOPTED
        }

        FromBroker(Delivery delivery, MessageReader reader, HeldDeliveries held, long cameAt) {
            super(reader);
            this.cameAt = cameAt;
            this.delivery = delivery;
            this.held = held;
        }

        @Override
        public IncomingMessage incoming() {
            return delivery.message();
        }

        @Override
        public boolean open() {
            return delivery.open() && !held.areLeaving();
        }

        @Override
        public Long cameAt() {
            return cameAt;
        }

        @Override
        public void done() {
            delivery.ack();
            held.settled(this);
        }

        @Override
        public void giveBack() {
            if (custody != Custody.RESERVED) held.wayBack().giveBack(delivery);
        }

        @Override
        public boolean isRecalled() {
            return held.isRecalled();
        }

        @Override
        public void postponed() {
            held.wayBack().postponed(this);
        }

        @Override
        public void adopted() {
            if (custody != Custody.ADOPTED) held.adopted(1);
            custody = Custody.ADOPTED;
        }

        @Override
        public void stalled() {
            held.stalled();
        }

        @Override
        public void ended() {
            held.wayBack().ended(delivery);
            if (custody == Custody.ADOPTED) held.adopted(-1);
            held.ended(this);
        }

        @Override
        public void reserve(boolean isReserved) {
            custody = isReserved ? Custody.RESERVED : Custody.HELD;
        }

        @Override
        public void abandon() {}

        @Override
        public int attempt() {
            return 1;
        }

        @Override
        public @Nullable Claimed claim() {
            return null;
        }

        @Override
        public boolean redelivered() {
            return delivery.redelivered();
        }
    }

    /** A message that came back from the store. */
    static final class FromStore extends InboundMessage {

        private final Claimed claim;
        private final ReturnReader returns;

        FromStore(Claimed claim, ReturnReader returns, MessageReader reader) {
            super(reader);
            this.claim = claim;
            this.returns = returns;
        }

        @Override
        public IncomingMessage incoming() {
            return claim.message().incoming();
        }

        @Override
        public boolean open() {
            return true;
        }

        @Override
        public void done() {
            returns.ended(claim);
        }

        @Override
        public void giveBack() {
            returns.giveBack(claim);
        }

        @Override
        public void abandon() {
            returns.forget(claim);
        }

        @Override
        public int attempt() {
            return claim.attempts();
        }

        @Override
        public Claimed claim() {
            return claim;
        }

        @Override
        public boolean redelivered() {
            return false; // the store counts its attempts
        }
    }
}

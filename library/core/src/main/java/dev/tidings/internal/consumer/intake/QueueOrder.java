package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.Ordering;
import dev.tidings.internal.store.ChainPlace;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.internal.transaction.TransactionOrder;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.UnknownTypeException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Decides which messages of one queue have an order, and which. Thread-safe. */
public final class QueueOrder {

    /** For a queue without a store. */
    public static final QueueOrder NONE = new QueueOrder(Ordering.NONE, false, MessageTypes.of(), null);

    private final Ordering ordering;
    private final boolean isAsked;
    private final MessageTypes types;
    private final @Nullable Predecessors predecessors;

    /**
     * @param isAsked whether the subscription asks for the order. It then covers commands and transactions too
     * @param predecessors null if the queue ignores links
     */
    public QueueOrder(Ordering ordering, boolean isAsked, MessageTypes types, @Nullable Predecessors predecessors) {
        this.ordering = ordering;
        this.isAsked = isAsked;
        this.types = types;
        this.predecessors = predecessors;
    }

    public Ordering ordering() {
        return ordering;
    }

    public boolean isAsked() {
        return isAsked;
    }

    /** Returns whether the queue keeps the order of events, without being asked. */
    public boolean isDefault() {
        return !isAsked && ordering == Ordering.BLOCK;
    }

    public @Nullable Predecessors predecessors() {
        return predecessors;
    }

    /** Returns the link that the queue follows, or null. It does not decode the message, so any thread may call it. */
    public @Nullable EventLink linkOf(InboundMessage inbound) {
        var link = predecessors == null ? null : inbound.link();
        var message = link == null ? null : inbound.decoded();
        if (link == null || message == null) return link;
        return message.id().equals(link.own().id()) && link.subject().equals(message.subject()) ? link : null;
    }

    /** Moves the start of the queue back, if this is an older event. */
    public void received(InboundMessage inbound) throws SQLException {
        var link = linkOf(inbound);
        if (link != null) requireNonNull(predecessors).received(link.own());
    }

    /** Returns whether this is a linked event from before the start of its binding. */
    public boolean isOlderThanBinding(InboundMessage inbound) {
        var link = linkOf(inbound);
        return link != null && requireNonNull(predecessors).isOlderThanBinding(link.own());
    }

    /** Returns whether only the order of the broker can order this event. It decodes a message without a link. */
    public boolean needsTurn(InboundMessage inbound) {
        var incoming = inbound.incoming();
        if (!isDefault() || linkOf(inbound) != null || EventLink.isUnordered(incoming.properties())) return false;
        if (inbound.subject() == null || incoming.properties().replyTo() != null) return false;
        var content = inbound.content();
        var message = content.message();
        if (message == null) return true;
        var type = types.named(message.type());
        if (type != null) return type.isOrdered();
        // The handler of a pattern has it, or that of another version.
        return !incoming.exchange().endsWith(".commands")
                && (content.failure() == null || (isUnknown(inbound) && isBound(inbound)));
    }

    /** Returns whether a message that needs no turn says the same of the other events of its exchange. */
    public boolean provesExchange(InboundMessage inbound) {
        if (linkOf(inbound) != null || EventLink.isUnordered(inbound.incoming().properties())) return true;
        var message = inbound.content().message();
        var type = message == null ? null : types.named(message.type());
        return type != null
                && type.isOrdered()
                && type.declaresSubject()
                && inbound.content().failure() == null;
    }

    /** Returns the key whose messages this instance handles one at a time, or null. Call it when the message arrives. */
    public @Nullable String lineOf(InboundMessage inbound) {
        var claim = inbound.claim();
        if (claim != null) return claim.message().blocks() ? claim.message().subject() : null;
        var link = linkOf(inbound);
        if (link != null) return link.subject();
        if (!isAsked) return inbound.isInTurn() ? inbound.subject() : null;
        var subject = inbound.subject();
        return subject != null
                ? subject
                : TransactionOrder.lineOf(inbound.incoming().properties());
    }

    /** Returns null if the message waits for no stored one, and holds up no later one. */
    @Nullable
    ChainPlace placeOf(InboundMessage inbound) {
        if (ordering != Ordering.BLOCK) return null;
        var message = inbound.content().message();
        var link = linkOf(inbound);
        if (link != null) {
            if (isLeftOver(inbound)) return null;
            return new ChainPlace(
                    message == null ? "" : message.source().toString(),
                    link.own().stamp());
        }
        if (isAsked) return inbound.subject() == null ? null : ChainPlace.LAST;
        if (!needsTurn(inbound)) return null;
        if (message == null) return ChainPlace.LAST;
        // The source of a bare message follows from its type, and says nothing about its publisher.
        return new ChainPlace(
                inbound.isBare() ? "" : message.source().toString(),
                inbound.mixedWith() == null ? 0 : Math.max(0, EventLink.stampOf(message.time())));
    }

    /** Returns whether the event has come by a binding whose handler was deleted. */
    private boolean isLeftOver(InboundMessage inbound) {
        return isDefault() && predecessors != null && isUnknown(inbound) && !isBound(inbound);
    }

    private static boolean isUnknown(InboundMessage inbound) {
        return inbound.content().failure() instanceof UnknownTypeException;
    }

    private boolean isBound(InboundMessage inbound) {
        var link = linkOf(inbound);
        var incoming = inbound.incoming();
        var route = link != null ? link.own() : new EventLink.Entry(0, "", incoming.exchange(), incoming.routingKey());
        return predecessors != null && predecessors.isBound(route);
    }

    /** Asks the store again, because a newer version may have just added the binding. */
    boolean isLeftOverNow(InboundMessage inbound) throws SQLException {
        if (!isLeftOver(inbound)) return false;
        requireNonNull(predecessors).refreshUnlessFresh(inbound.cameAt());
        return isLeftOver(inbound);
    }

    /** Returns the message as the store keeps it. */
    public UnhandledMessage stored(InboundMessage inbound) {
        var place = placeOf(inbound);
        var message = inbound.unhandled(false);
        if (place == null) return message;
        var link = linkOf(inbound);
        return message.blocking(link != null ? link.subject() : requireNonNull(message.subject()), place);
    }
}

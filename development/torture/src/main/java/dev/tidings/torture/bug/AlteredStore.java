package dev.tidings.torture.bug;

import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.sql.Connection;
import java.util.List;
import java.util.function.UnaryOperator;

/** A store with some parts replaced. */
final class AlteredStore extends ForwardingStore {

    private final Store rest;
    private final OutboxParts outbox;
    private final Inbox inbox;
    private final Unhandled unhandled;

    private AlteredStore(Store rest, OutboxParts outbox, Inbox inbox, Unhandled unhandled) {
        super(rest);
        this.rest = rest;
        this.outbox = outbox;
        this.inbox = inbox;
        this.unhandled = unhandled;
    }

    static AlteredStore of(Store store) {
        return new AlteredStore(
                store,
                store.parts().outbox(),
                store.parts().inbox(),
                store.parts().unhandled());
    }

    AlteredStore inbox(UnaryOperator<Inbox> change) {
        return new AlteredStore(rest, outbox, change.apply(inbox), unhandled);
    }

    AlteredStore records(UnaryOperator<OutboxRecords> change) {
        var records = change.apply(outbox.records());
        return outbox(new OutboxParts(outbox.outbox(), outbox.schedule(), outbox.lanes(), records, outbox.signal()));
    }

    AlteredStore lanes(UnaryOperator<Lanes> change) {
        var lanes = change.apply(outbox.lanes());
        return outbox(new OutboxParts(outbox.outbox(), outbox.schedule(), lanes, outbox.records(), outbox.signal()));
    }

    /** The changed outbox refuses each reservation, so all messages pass its method {@code add} and the relay. */
    AlteredStore writing(UnaryOperator<Outbox> change) {
        var changed = change.apply(outbox.outbox());
        var writing = MethodReplacement.method(Outbox.class, "reserve", (arguments, right) -> {
                    var messages = ((List<?>) arguments[1]).stream().map(each -> ((Reservation) each).message());
                    changed.add((Connection) arguments[0], messages.toList());
                    return null;
                })
                .apply(changed);
        return outbox(new OutboxParts(writing, outbox.schedule(), outbox.lanes(), outbox.records(), outbox.signal()));
    }

    private AlteredStore outbox(OutboxParts parts) {
        return new AlteredStore(rest, parts, inbox, unhandled);
    }

    AlteredStore messages(UnaryOperator<UnhandledMessages> change) {
        return new AlteredStore(
                rest, outbox, inbox, new Unhandled(change.apply(unhandled.messages()), unhandled.returns()));
    }

    AlteredStore returns(UnaryOperator<Returns> change) {
        return new AlteredStore(
                rest, outbox, inbox, new Unhandled(unhandled.messages(), change.apply(unhandled.returns())));
    }

    @Override
    public OutboxParts outbox() {
        return outbox;
    }

    @Override
    public Inbox inbox() {
        return inbox;
    }

    @Override
    public Unhandled unhandled() {
        return unhandled;
    }
}

package dev.tidings.testkit.internal.simulation;

import dev.tidings.CircuitBreaker;
import dev.tidings.Pauses;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.Transactions;
import java.util.random.RandomGenerator;

/** Replacements for parts of a service. A test plants a bug with them, which the simulation must find. */
public interface Wiring {

    /** Replaces nothing. */
    Wiring SOUND = new Wiring() {};

    default Transactions transactions(Transactions sound) {
        return sound;
    }

    default Outbox outbox(Outbox sound) {
        return sound;
    }

    /** Returns whether the store reports this commit of reserved rows. Otherwise their sender must prove it. */
    default boolean witnessesCommit(RandomGenerator random) {
        return random.nextBoolean();
    }

    default OutboxRecords records(OutboxRecords sound) {
        return sound;
    }

    default Lanes lanes(Lanes sound) {
        return sound;
    }

    default OutboxSignal signal(OutboxSignal sound) {
        return sound;
    }

    default Inbox inbox(Inbox sound) {
        return sound;
    }

    default UnhandledMessages messages(UnhandledMessages sound) {
        return sound;
    }

    default Returns returns(Returns sound) {
        return sound;
    }

    default FollowerRecords followers(FollowerRecords sound) {
        return sound;
    }

    default CursorRecords cursors(CursorRecords sound) {
        return sound;
    }

    default Pauses pauses(Pauses sound) {
        return sound;
    }

    default Answers answers(Answers sound) {
        return sound;
    }

    default SagaStore sagas(SagaStore sound) {
        return sound;
    }

    default SagaWaits waits(SagaWaits sound) {
        return sound;
    }

    default EventLog events(EventLog sound) {
        return sound;
    }

    default ProjectionLog projections(ProjectionLog sound) {
        return sound;
    }

    /** Returns whether a call, such as {@code OutboxRecords.claim}, notices that the database is another server. */
    default boolean checksServer(String call) {
        return true;
    }

    default CircuitBreaker breaker(CircuitBreaker sound) {
        return sound;
    }

    default PublishOutcome outcome(PublishOutcome sound) {
        return sound;
    }

    default Delivery delivery(Delivery sound) {
        return sound;
    }
}

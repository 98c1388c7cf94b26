package dev.tidings.testkit.contract.store;

import dev.tidings.testkit.Patience;
import org.junit.jupiter.api.Timeout;

/**
 * The rules for a store, one test case per rule. To test your own store, implement this interface in a JUnit test class
 * and return a {@link StoreFixture}. {@code docs/adapters/store-contract.md} has the main rules.
 */
@Timeout(Patience.LONGEST_CASE)
public interface StoreContract
        extends OutboxContract,
                OutboxLimitsContract,
                HoldingContract,
                FencingContract,
                LanesContract,
                SchedulingContract,
                RecurrencesContract,
                UnhandledContract,
                ClaimsContract,
                AwaitedVersionContract,
                BlockedSubjectContract,
                InboxContract,
                DeadLettersContract,
                ReplayContract,
                RetriesContract,
                SagaContract,
                SagaCommandsContract,
                SagaEventsContract,
                SagaWaitsContract,
                AnswersContract,
                TroublesContract,
                BacklogsContract,
                PausesContract,
                AnnouncementsContract,
                EventsContract,
                StreamsContract,
                AppendsContract,
                AppendIdsContract,
                EventOrderContract,
                PagesContract,
                ProjectionsContract,
                TagsContract,
                ProjectionLeasesContract,
                ProjectionSwitchContract,
                ParkedStreamsContract,
                PersonalKeysContract,
                HistoryContract {

    /** Returns the database under test: an empty one for each case, and the same one throughout a case. */
    @Override
    StoreFixture fixture();
}

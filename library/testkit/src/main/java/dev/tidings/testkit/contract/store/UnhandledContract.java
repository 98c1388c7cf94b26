package dev.tidings.testkit.contract.store;

import static dev.tidings.internal.store.DeduplicationResult.SEEN;
import static dev.tidings.internal.store.DeduplicationResult.UNSEEN;
import static dev.tidings.internal.store.DeduplicationResult.WAITING;
import static dev.tidings.testkit.contract.store.StoreSteps.AT_ONCE;
import static dev.tidings.testkit.contract.store.StoreSteps.LONG;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tidings.MessageProperties;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.store.Failure;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rules for messages that are not handled yet: each is stored once and comes back when it is due. */
interface UnhandledContract {

    String QUEUE = "contract.queue";

    StoreFixture fixture();

    @Test
    default void a_stored_message_comes_back_unchanged() throws Exception {
        var kept = message("m1", null);
        store(kept, Duration.ZERO);

        var claimed = only(claim());

        assertThat(claimed.message()).usingRecursiveComparison().isEqualTo(kept);
        assertThat(claimed.attempts()).isEqualTo(2);
        assertThat(claimed.suspectedPoison()).isFalse();
    }

    @Test
    default void a_stored_message_returns_only_to_its_queue() throws Exception {
        store(message("m1", null), Duration.ZERO);
        fixture().store().unhandled().messages().begin(message("m2", null), AT_ONCE);

        assertThat(returns().claim("another.queue", 10, 1, LONG)).isEqualTo(new Returns.Due(List.of(), null));
        store(UnhandledSteps.ofQueue("another.queue", null, "another's"), Duration.ZERO);

        assertThat(only(returns().claim("another.queue", 10, 1, LONG).claims())
                        .message()
                        .incoming()
                        .queue())
                .isEqualTo("another.queue");
        assertThat(claim()).isNotEmpty();
    }

    @Test
    default void due_messages_come_longest_waiting_first() throws Exception {
        for (int i = 0; i < 5; i++) store(message("m" + i, null), Duration.ZERO);
        store(message("later", null), Duration.ofHours(1));

        assertThat(only(returns().claim(QUEUE, 1, 0, LONG).claims()).message().key())
                .isEqualTo(key("m0"));
        assertThat(claim())
                .extracting(claim -> requireNonNull(claim.message().key()).id())
                .containsExactly("m1", "m2", "m3", "m4");
    }

    @Test
    default void a_claim_says_when_the_next_is_due() throws Exception {
        store(message("m1", null), Duration.ofHours(1));

        var due = returns().claim(QUEUE, 10, 1, LONG);

        assertThat(due.claims()).isEmpty();
        assertThat(due.untilNext()).isBetween(Duration.ofMinutes(59), Duration.ofMinutes(61));
    }

    @Test
    default void each_queue_with_a_message_that_is_due_soon_is_named() throws Exception {
        store(UnhandledSteps.ofQueue("due", null, "m1"), Duration.ZERO);
        store(UnhandledSteps.ofQueue("soon", null, "m2"), Duration.ofMinutes(10));
        fixture().store().unhandled().messages().begin(UnhandledSteps.ofQueue("suspect", null, "m3"), AT_ONCE);

        assertThat(returns().dueQueues(Set.of("due", "soon", "suspect", "empty"), Duration.ofMinutes(20)))
                .contains("due", "soon", "suspect");
    }

    @Test
    default void a_dead_letter_never_comes_back_by_itself() throws Exception {
        store(message("m1", null), null);

        assertThat(returns().claim(QUEUE, 10, 1, LONG)).isEqualTo(new Returns.Due(List.of(), null));
        assertThat(look("m1", null)).isEqualTo(WAITING);
    }

    @Test
    default void a_message_is_stored_only_once() throws Exception {
        store(message("m1", null), Duration.ZERO);
        store(message("m1", null), Duration.ofHours(1));
        assertThat(fixture().store().unhandled().messages().begin(message("m1", null), LONG))
                .isNull();

        assertThat(claim()).hasSize(1);
    }

    @Test
    default void each_unreadable_message_is_stored() throws Exception {
        var incoming = new IncomingMessage(QUEUE, "", QUEUE, MessageProperties.none(), new byte[] {0, 1, 2});
        store(UnhandledMessage.unreadable(incoming), Duration.ZERO);
        store(UnhandledMessage.unreadable(incoming), Duration.ZERO);

        assertThat(claim()).hasSize(2).allMatch(each -> each.message().key() == null);
    }

    @Test
    default void the_inbox_reports_waiting_messages_until_handled() throws Exception {
        store(message("m1", null), Duration.ofHours(1));
        assertThat(look("m1", null)).isEqualTo(WAITING);

        transact(fixture(), connection -> fixture().store().inbox().add(connection, List.of(key("m1"))));

        assertThat(look("m1", null)).isEqualTo(SEEN);
    }

    @Test
    default void waiting_messages_differ_by_queue_and_source() throws Exception {
        store(message("m1", null), Duration.ofHours(1));
        var waits = key("m1");

        var sought = List.of(
                new InboxKey("another.queue", waits.source(), waits.id(), waits.time()),
                new InboxKey(QUEUE, URI.create("/another"), waits.id(), waits.time()));

        for (var other : sought)
            assertThat(fixture().store().inbox().look(List.of(Inbox.Sought.of(other))))
                    .containsExactly(UNSEEN);
    }

    @Test
    default void a_claim_says_whether_a_copy_was_handled() throws Exception {
        store(message("m1", null), Duration.ZERO);
        store(message("m2", null), Duration.ZERO);
        transact(fixture(), connection -> fixture().store().inbox().add(connection, List.of(key("m2"))));

        assertThat(claim())
                .extracting(claim -> claim.message().key(), Claimed::handled)
                .containsExactlyInAnyOrder(tuple(key("m1"), false), tuple(key("m2"), true));
    }

    @Test
    default void a_future_suspect_does_not_affect_other_messages() throws Exception {
        var messages = fixture().store().unhandled().messages();
        messages.begin(message("suspect", null), LONG);
        store(message("innocent", null), Duration.ZERO);

        assertThat(only(claim()).suspectedPoison()).isFalse();
        assertThat(returns().claim(QUEUE, 10, 1, LONG).untilNext()).isPositive();
    }

    /** If two copies run at the same time, the changes of the first can make the second fail. */
    @Test
    default void a_failed_duplicate_is_not_stored() throws Exception {
        transact(fixture(), connection -> fixture().store().inbox().add(connection, List.of(key("m1"))));

        store(message("m1", null), Duration.ZERO);
        store(message("m1", "chair"), null);
        assertThat(fixture().store().unhandled().messages().begin(message("m1", null), LONG))
                .isNull();
        store(message("m2", null), Duration.ZERO);

        assertThat(only(claim()).message().key()).isEqualTo(key("m2"));
        assertThat(fixture().store().deadLetters().list(UnhandledFilter.ALL, 0, 10))
                .isEmpty();
        assertThat(look("m3", "chair")).isEqualTo(UNSEEN);
    }

    @Test
    default void a_failed_message_returns_or_becomes_a_dead_letter() throws Exception {
        store(message("m1", null), Duration.ZERO);
        assertThat(returns().failed(only(claim()), failure(Duration.ZERO))).isTrue();

        assertThat(returns().failed(only(claim()), failure(null))).isTrue();

        assertThat(claim()).isEmpty();
        assertThat(look("m1", null)).isEqualTo(WAITING);
    }

    @Test
    default void the_last_failure_keeps_the_time_of_the_first() throws Exception {
        var begun = requireNonNull(fixture().store().unhandled().messages().begin(message("m1", null), LONG));
        returns().failed(begun, failure(Duration.ZERO));
        var first = fixture().store().retries().list(UnhandledFilter.ALL, 0, 1).getFirst();

        returns().failed(only(claim()), new Failure(2, "malformed", "an odd name", "com.example.Odd", "Odd: at", null));

        var letters = fixture().store().deadLetters();
        var letter = letters.list(UnhandledFilter.ALL, 0, 1).getFirst();
        var last = letter.failure();
        assertThat(List.of(last.reason(), last.detail(), requireNonNull(last.exception())))
                .containsExactly("malformed", "an odd name", "com.example.Odd");
        assertThat(letters.find(letter.id()).orElseThrow().stack()).isEqualTo("Odd: at");
        assertThat(last.first()).isEqualTo(requireNonNull(first.failure()).first());
        assertThat(last.last()).isAfter(last.first());
    }

    @Test
    default void retry_now_affects_only_recently_failed_messages() throws Exception {
        store(message("m1", null), Duration.ofHours(1));
        fixture().store().unhandled().messages().begin(message("m2", null), LONG);

        assertThat(returns().retryNow("another.queue", LONG)).isZero();
        assertThat(returns().retryNow(QUEUE, Duration.ZERO))
                .as("failed earlier")
                .isZero();
        assertThat(returns().retryNow(QUEUE, LONG)).isEqualTo(1);
        assertThat(returns().retryNow(QUEUE, LONG)).as("due already").isZero();

        assertThat(only(claim()).message().key()).isEqualTo(key("m1"));
    }

    @Test
    default void retry_now_skips_claimed_messages() throws Exception {
        store(message("m1", null), Duration.ZERO);
        assertThat(claim()).hasSize(1);

        assertThat(returns().retryNow(QUEUE, LONG)).isZero();

        assertThat(claim()).isEmpty();
    }

    @Test
    default void only_a_person_shortens_a_handlers_delay() throws Exception {
        var said = new Failure(1, Failure.RETRY_AFTER, "no", "java.lang.Exception", null, Duration.ofHours(1));
        fixture().store().unhandled().messages().store(message("m1", null), said);

        assertThat(returns().retryNow(QUEUE, LONG)).isZero();
        assertThat(claim()).isEmpty();

        assertThat(fixture().store().retries().retryNow(UnhandledFilter.ALL)).isEqualTo(1);
        assertThat(claim()).hasSize(1);
    }

    private static Claimed only(List<Claimed> claims) {
        assertThat(claims).hasSize(1);
        return claims.getFirst();
    }

    private List<Claimed> claim() throws Exception {
        return returns().claim(QUEUE, 10, 1, LONG).claims();
    }

    private void store(UnhandledMessage message, @Nullable Duration retryAfter) throws Exception {
        fixture().store().unhandled().messages().store(message, failure(retryAfter));
    }

    private DeduplicationResult look(String id, @Nullable String subject) throws Exception {
        return fixture()
                .store()
                .inbox()
                .look(List.of(new Inbox.Sought(key(id), subject)))
                .getFirst();
    }

    private Returns returns() {
        return fixture().store().unhandled().returns();
    }

    private static Failure failure(@Nullable Duration retryAfter) {
        return new Failure(1, "handler-failed", "no", "java.lang.Exception", "at here", retryAfter);
    }

    private static InboxKey key(String id) {
        return new InboxKey(QUEUE, URI.create("/contract"), id, Instant.parse("2026-01-01T00:00:00Z"));
    }

    /** @param subject the subject that the message blocks; null for none */
    private static UnhandledMessage message(String id, @Nullable String subject) {
        var properties = new MessageProperties(
                "text/plain",
                null,
                id,
                "c1",
                null,
                "contract.happened",
                "/contract",
                Instant.parse("2026-01-01T00:00:00Z"),
                Map.of(
                        "text",
                        "a\u0000b",
                        "number",
                        7,
                        "bytes",
                        new byte[] {0, 1},
                        "map",
                        Map.of("$time", List.of("x"))));
        var incoming =
                new IncomingMessage(QUEUE, "contract.events", "contract.happened", properties, id.getBytes(UTF_8));
        return new UnhandledMessage(incoming, key(id), "contract.happened", subject, "c1", subject != null);
    }
}

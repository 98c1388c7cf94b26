package dev.tidings.internal.healing;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.consumer.intake.FetchedMessages;
import dev.tidings.internal.cursor.Cursor;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.IncomingMessage;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What one answer does to its queue. It stores the bodies, and finds the first message that the queue still lacks. */
final class Step {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** A queue that has gone back further waits for a person. */
    private static final Duration SHORT_STEP_BACK = Duration.ofMinutes(5);

    private static final Duration GAP_IS_SHOWN = Duration.ofDays(7);

    /** The messages of one transaction may have one time. They have then left in their order. */
    private static final Comparator<Answer.Entry> OLDEST_FIRST =
            Comparator.comparing(Answer.Entry::createdAt).thenComparing(Answer.Entry::position);

    private final QueueCursors state;
    private final Answer answer;
    private final Instant at;
    private final Healing.Parts parts;
    private final String queue;
    private final @Nullable Cursor before;

    /** How far the publisher's clock is ahead, at most. */
    private final Duration offset;

    private List<Answer.Entry> lacking = List.of();
    private int stored;
    private boolean waitsForPerson;

    /** @param at when the answer came, by the queue's database */
    Step(QueueCursors state, Answer answer, Instant at, Healing.Parts parts) {
        this.state = state;
        this.answer = answer;
        this.at = at;
        this.parts = parts;
        this.queue = state.queue();
        this.before =
                state.cursorInto(answer.origin().archive(), answer.source().exchange());
        this.offset = Duration.between(at, answer.origin().now());
    }

    /** Returns the next cursor. */
    Cursor take(FetchedMessages store) throws SQLException {
        lacking = unknownOf(answer.listing().entries());
        long repeats = repeatsWithoutConsent();
        waitsForPerson = repeats > 0;
        if (waitsForPerson) pause(repeats);
        else storeBodies(store);
        var reached = lacking.isEmpty()
                ? answer.listing().until()
                : lacking.getFirst().position().minus(1, ChronoUnit.MICROS);
        var positions = new TreeMap<>(before == null ? Map.<String, Instant>of() : before.positions());
        answer.listing()
                .from()
                .forEach((pattern, from) ->
                        positions.put(pattern, waitsForPerson || from.isAfter(reached) ? from : reached));
        boolean isBehind = !lacking.isEmpty() || answer.listing().hasMore();
        var heard = new Cursor.Heard(at, offset.toMillis(), own(answer.origin().begins()), isBehind, repeats, gap());
        return new Cursor(
                answer.source().exchange(),
                answer.origin().archive(),
                answer.origin().publishers(),
                positions,
                heard);
    }

    private Instant own(Instant ofPublisher) {
        return ofPublisher.minus(offset);
    }

    private InboxKey keyOf(Answer.Entry entry, String consumer) {
        var message = entry.message();
        return new InboxKey(consumer, URI.create(message.source()), message.id(), message.time());
    }

    private List<DeduplicationResult> lookUp(List<Answer.Entry> entries) throws SQLException {
        if (entries.isEmpty()) return List.of();
        var inbox = parts.inbox();
        return inbox.look(entries.stream()
                .map(each -> Inbox.Sought.of(
                        keyOf(each, inbox.consumerOf(queue, each.message().type()))))
                .toList());
    }

    /** A message from before the inbox's memory counts as known. */
    private List<Answer.Entry> unknownOf(List<Answer.Entry> entries) throws SQLException {
        var results = lookUp(entries);
        var unknown = new ArrayList<Answer.Entry>();
        for (int i = 0; i < entries.size(); i++)
            if (results.get(i) == DeduplicationResult.UNSEEN) unknown.add(entries.get(i));
        if (unknown.isEmpty()) return unknown;
        var unreadable = parts.store().followers().unreadable(queue, idsOf(unknown));
        unknown.removeIf(each -> unreadable.contains(each.message().id()));
        return unknown;
    }

    private static List<String> idsOf(List<Answer.Entry> entries) {
        return entries.stream().map(each -> each.message().id()).toList();
    }

    private boolean hasGoneBack() {
        return answer.past().stepBack().isPositive()
                && state.consent().at().isBefore(own(answer.past().highest()));
    }

    /** Counts the messages whose handlers would repeat their mails and payments, if that needs a person. */
    private long repeatsWithoutConsent() {
        if (!hasGoneBack()) return takenByFormerProgram();
        long repeats = lacking.stream().filter(Answer.Entry::wasPassed).count();
        boolean isLong = answer.past().stepBack().compareTo(SHORT_STEP_BACK) > 0;
        if (!isLong && !state.past().hasRandomIds()) return 0;
        if (repeats > 0) return repeats + answer.past().passedBeyond();
        // The backup's retries may have succeeded since. A cursor without a position is new, and has not gone back.
        if (!isLong || answer.asked().isEmpty()) return 0;
        long retries =
                parts.store().retries().status(UnhandledFilter.ALL.queue(queue)).waiting();
        return retries == 0 ? 0 : retries + answer.past().passedBeyond();
    }

    /** Bodies come only for messages that have left the broker. */
    private long takenByFormerProgram() {
        var past = state.past();
        var returnedAt = past.returnedAt();
        if (returnedAt == null || state.consent().at().isAfter(returnedAt)) return 0;
        if (answer.bodies().isEmpty() && (before == null || before.heard().lacking() == 0)) return 0;
        return lacking.stream()
                .filter(each -> !each.wasPassed())
                .map(each -> own(each.position()))
                .filter(time -> time.isAfter(past.recordedAt()) && time.isBefore(returnedAt))
                .count();
    }

    private void pause(long repeats) throws SQLException {
        var repair = "tidings repair " + queue + " --yes";
        var why = QueueCursors.REPEATS
                + (hasGoneBack()
                        ? ", because its database has gone back in time. To let them run again for " + repeats
                                + " messages, run: " + repair
                        : ", because messages have left the broker while the service was stopped. If another program has"
                                + " handled them, run: tidings subscriptions seek " + queue + " --to now --yes."
                                + " Otherwise run: " + repair);
        if (!parts.store().pauses().pause(queue, why)) return;
        // A repair that has come since the ask has ended only the earlier pause.
        var now = parts.store().cursors().read().of(queue);
        if (now != null && !now.state().consent().equals(state.consent()))
            parts.store().pauses().resume(queue);
        else log.error("queue {} has paused itself: {}", queue, why);
    }

    private void storeBodies(FetchedMessages store) throws SQLException {
        var bodies = new HashMap<String, Answer.Body>();
        for (var each : answer.bodies()) bodies.put(each.id(), each);
        var came = lacking.stream()
                .filter(each -> bodies.containsKey(each.message().id()))
                .sorted(OLDEST_FIRST)
                .toList();
        if (came.isEmpty()) return;
        var newest = newestKnownBySubject();
        var copies = new ArrayList<FetchedMessages.Copy>();
        for (var each : came) {
            var body = requireNonNull(bodies.get(each.message().id()));
            var newer = each.line() == null ? null : newest.get(each.line().subject());
            boolean isOvertaken = each.isOvertaken() || (newer != null && OLDEST_FIRST.compare(newer, each) > 0);
            copies.add(new FetchedMessages.Copy(
                    incoming(each, body), keyOf(each, queue), body.content() != null, isOvertaken));
        }
        store.store(copies);
        stored = came.size();
        lacking = lacking.stream()
                .filter(each -> !bodies.containsKey(each.message().id()))
                .toList();
    }

    /** A stored event with a link has not gone first, because it waits for its predecessors. */
    private Map<String, Answer.Entry> newestKnownBySubject() throws SQLException {
        var results = lookUp(answer.later());
        var newest = new HashMap<String, Answer.Entry>();
        for (int i = 0; i < results.size(); i++) {
            var entry = answer.later().get(i);
            var line = entry.line();
            var result = results.get(i);
            if (line != null
                    && (result == DeduplicationResult.SEEN
                            || (result == DeduplicationResult.WAITING && !line.isLinked())))
                newest.merge(line.subject(), entry, BinaryOperator.maxBy(OLDEST_FIRST));
        }
        return newest;
    }

    private IncomingMessage incoming(Answer.Entry entry, Answer.Body body) {
        var content = requireNonNullElse(body.content(), new Answer.Content("", "", Map.of(), new byte[0]));
        var headers = new HashMap<String, Object>(content.headers());
        boolean runsAgain =
                entry.wasPassed() && (hasGoneBack() || state.consent().runsAgain());
        headers.put(FollowerRecords.FETCHED, runsAgain ? FollowerRecords.AGAIN : "first");
        var message = entry.message();
        var properties = new MessageProperties(
                content.mediaType().isEmpty() ? null : content.mediaType(),
                null,
                message.id(),
                content.correlationId().isEmpty() ? null : content.correlationId(),
                null,
                message.type(),
                message.source(),
                message.time(),
                headers);
        return new IncomingMessage(queue, answer.source().exchange(), body.routingKey(), properties, content.bytes());
    }

    /** Without a sign of a loss, the queue has probably got the messages that the archive has deleted meanwhile. */
    private Cursor.@Nullable Gap gap() {
        var known = before == null ? null : before.heard().gap();
        if (known != null && !known.isLoss() && known.until().plus(GAP_IS_SHOWN).isBefore(at)) known = null;
        var from = Collections.min(answer.listing().from().values());
        if (waitsForPerson && known != null) return known;
        if (!answer.origin().begins().isAfter(from)) return known;
        var vanishedAt = state.past().vanishedAt();
        boolean hasVanished = vanishedAt != null
                && vanishedAt.isAfter(own(from))
                && vanishedAt.isAfter(state.consent().at());
        boolean isLoss = hasVanished || (hasGoneBack() && !answer.asked().isEmpty());
        return new Cursor.Gap(
                known == null ? own(from) : known.from(),
                own(answer.origin().begins()),
                isLoss || (known != null && known.isLoss()));
    }

    /** Follows the commit of the cursor. */
    void finish(QueueCursors next) throws SQLException {
        var publishers = answer.origin().publishers();
        if (answer.listing().skipped() > 0)
            log.info(
                    "a new subscription starts without the earlier events, queue={} publisher={} events={}; to get them,"
                            + " run: tidings subscriptions seek {} --to 7d",
                    queue,
                    LogText.of(String.join(",", publishers)),
                    answer.listing().skipped(),
                    queue);
        if (stored > 0) parts.healed().accept(queue, stored);
        if (stored > 0 || hasBroughtHistory()) {
            var positions = next.bound()
                    .filter(each -> each.archive().equals(answer.origin().archive()))
                    .flatMap(each -> each.positions().values().stream());
            // A message that has waited in the outbox is older than its position, and so may be its followers.
            var passed = Stream.concat(positions, lacking.stream().map(Answer.Entry::createdAt))
                    .min(Comparator.naturalOrder());
            parts.store().followers().endShortWaits(queue, publishers, EventLink.stampOf(passed.orElseThrow()));
        }
    }

    /** Returns whether events may still wait for a history that this answer has completed. */
    private boolean hasBroughtHistory() {
        var from = own(Collections.min(answer.listing().from().values()));
        return state.starts().stream()
                .anyMatch(each -> each.historyAfter() != null
                        && each.since() != null
                        && each.since().plus(QueueCursors.AWAITS_ANSWERS).isAfter(from));
    }

    /** Returns the ids to fetch. An answer that has not brought the wanted bodies ends the asks until the next round. */
    List<String> lackingBefore(Instant watermark) {
        if (waitsForPerson || (stored == 0 && !answer.bodies().isEmpty())) return List.of();
        return idsOf(lacking.stream()
                .takeWhile(each -> own(each.position()).isBefore(watermark))
                .toList());
    }

    /** Returns whether the next page can be asked for. */
    boolean continues() {
        return !waitsForPerson && lacking.isEmpty() && answer.listing().hasMore();
    }
}

package dev.tidings.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** H21: no row stays behind, in whatever order the ids are committed. */
class LaneCursorTest {

    /** A model of a lane. Transactions get their id, add rows, and commit or roll back, in random order. */
    private static final class ModelLane {

        private final Random random;
        private final boolean inBulk;
        private final List<Writer> open = new ArrayList<>();
        private final TreeSet<Long> visible = new TreeSet<>();
        private final Set<Long> committed = new HashSet<>();
        private final Map<Long, Integer> assignedAt = new HashMap<>();
        private final Map<Long, Integer> committedAt = new HashMap<>();
        private int now;
        private long nextXid = 100;
        private long nextId = 1;

        private record Writer(long xid, List<Long> ids) {}

        ModelLane(Random random, long firstId, boolean inBulk) {
            this.random = random;
            this.inBulk = inBulk;
            this.nextId = firstId;
        }

        void step() {
            switch (random.nextInt(4)) {
                case 0 -> open.add(new Writer(nextXid++, new ArrayList<>()));
                case 1, 2 -> {
                    if (!open.isEmpty()) assign(open.get(random.nextInt(open.size())));
                }
                default -> end();
            }
        }

        /** Adds one row, and sometimes a great many. */
        private void assign(Writer writer) {
            int rows = inBulk && random.nextInt(20) == 0 ? 1_200 : 1;
            for (int row = 0; row < rows; row++) {
                assignedAt.put(nextId, ++now);
                writer.ids().add(nextId++);
            }
        }

        void end() {
            if (open.isEmpty()) return;
            var writer = open.remove(random.nextInt(open.size()));
            if (random.nextInt(5) == 0) return; // rolled back
            visible.addAll(writer.ids());
            now++;
            for (var id : writer.ids()) committedAt.put(id, now);
            committed.addAll(writer.ids());
        }

        /** Now and then, the bodies are so large that only the first rows fit. */
        OutboxRecords.Claim claim(OutboxRecords.Position position, int limit) {
            var sweep = position.sweep();
            var swept = first(limit, visible.subSet(sweep.after(), false, sweep.to(), true));
            var found = new TreeSet<>(swept);
            for (var id : position.ids()) if (visible.contains(id)) found.add(id);
            int requested = found.size();
            if (swept.size() < limit) found.addAll(first(limit, visible.tailSet(position.after(), false)));
            var fitting = first(random.nextInt(10) == 0 ? 2 : found.size(), found);
            boolean complete = swept.size() < limit && fitting.size() >= requested;
            long xmin = open.stream().mapToLong(Writer::xid).min().orElse(nextXid);
            return new OutboxRecords.Claim(
                    xmin,
                    nextXid,
                    complete,
                    fitting.stream().map(ModelLane::row).toList());
        }

        Set<Long> committedExcept(List<Long> claimed) {
            var rest = new HashSet<>(committed);
            claimed.forEach(rest::remove);
            return rest;
        }

        private static OutboxRecord row(long id) {
            var message = new OutgoingMessage("x", "k", MessageProperties.none(), new byte[0]);
            return new OutboxRecord(1, id, new PendingMessage(message, null, false), null, false, 0, Duration.ZERO);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 5_000})
    void every_committed_row_is_claimed_once(long firstId) {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var lane = new ModelLane(random, firstId, false);
            var cursor = new LaneCursor(1, 1);
            var claimed = new ArrayList<Long>();
            long now = 1;
            for (int step = 0; step < 400; step++) {
                lane.step();
                if (random.nextInt(3) == 0)
                    claim(lane, cursor, claimed, now += 300_000_000, random.nextBoolean() ? 3 : 50, 10);
            }
            while (!lane.open.isEmpty()) lane.end();
            for (int last = 0; last < 200; last++) claim(lane, cursor, claimed, now += 300_000_000, 10, 10);

            assertThat(Set.copyOf(claimed)).as("seed " + seed).hasSameSizeAs(claimed);
            assertThat(lane.committedExcept(claimed)).as("seed " + seed).isEmpty();
            assertThat(cursor.expectsMore()).as("seed " + seed).isFalse();
        }
    }

    /** Rows of one subject need this: the later one is published only after the commit of the earlier one. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void a_row_never_overtakes_an_earlier_commit(int outages) {
        for (int seed = 0; seed < 60; seed++) {
            var random = new Random(seed);
            var lane = new ModelLane(random, 1, true);
            var cursor = new LaneCursor(1, 1);
            var claimed = new ArrayList<Long>();
            long now = 1;
            for (int step = 0; step < 300; step++) {
                lane.step();
                if (random.nextInt(3) != 0) continue;
                now += random.nextInt(20_000_000);
                int failing = random.nextInt(10) < outages ? 1 : 0;
                claim(lane, cursor, claimed, now, List.of(3, 50, 700).get(random.nextInt(3)), failing);
            }
            while (!lane.open.isEmpty()) lane.end();
            for (int last = 0; last < 2_000 && claimed.size() < lane.committed.size(); last++)
                claim(lane, cursor, claimed, now += 200_000_000, 500, 0);

            assertThat(lane.committedExcept(claimed)).as("seed " + seed).isEmpty();
            var latestAssigned = 0;
            for (var id : claimed) {
                if (lane.committedAt.getOrDefault(id, 0) <= latestAssigned)
                    throw new AssertionError("seed " + seed + ": row " + id + " comes too late");
                latestAssigned = Math.max(latestAssigned, lane.assignedAt.getOrDefault(id, 0));
            }
        }
    }

    @Test
    void a_cursor_that_begins_again_follows_ids_that_have_begun_again() {
        var lane = new ModelLane(new Random(1), 1, false);
        var cursor = new LaneCursor(1, 1);
        var claimed = new ArrayList<Long>();
        lane.visible.addAll(List.of(1L, 2L, 3L, 4L));
        claim(lane, cursor, claimed, 1, 10, 0);
        lane.visible.addAll(List.of(1L, 2L));
        assertThat(cursor.hasPassed(1)).isTrue();

        cursor.beginAgain();
        claim(lane, cursor, claimed, 2, 10, 0);

        assertThat(claimed).containsExactly(1L, 2L, 3L, 4L, 1L, 2L);
    }

    private static List<Long> first(int count, Collection<Long> ids) {
        return ids.stream().limit(count).toList();
    }

    /** @param failing one in this many rows fails; 0 for none */
    private static void claim(ModelLane lane, LaneCursor cursor, List<Long> claimed, long now, int limit, int failing) {
        if (lane.visible.headSet(cursor.allBelow().sweep().to(), true).stream().anyMatch(cursor::hasPassed))
            throw new AssertionError("the cursor has passed a row");
        long floor = cursor.floor();
        if (!lane.visible.headSet(floor, true).isEmpty()
                || lane.open.stream()
                        .anyMatch(writer ->
                                !writer.ids().isEmpty() && writer.ids().getFirst() <= floor))
            throw new AssertionError("the floor hides a row");
        var position = cursor.position(now);
        var claim = lane.claim(position, limit);
        var ids = new ArrayList<>(claim.rows().stream().map(OutboxRecord::id).toList());
        ids.removeAll(cursor.seen(position, ids, claim));
        if (!ids.equals(first(ids.size(), lane.visible))) throw new AssertionError("a row overtakes a lower one");
        for (var id : ids) {
            if (failing > 0 && lane.random.nextInt(failing) == 0) {
                cursor.again(id);
                continue;
            }
            claimed.add(id);
            lane.visible.remove(id);
        }
    }
}

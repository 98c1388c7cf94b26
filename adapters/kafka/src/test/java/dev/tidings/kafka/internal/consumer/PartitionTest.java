package dev.tidings.kafka.internal.consumer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.MessageProperties;
import dev.tidings.kafka.internal.client.Checkpoint;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.spi.IncomingMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

/** Owners of one partition follow each other, and know only the last commit. */
class PartitionTest {
    private static final Topic TOPIC = new Topic("orders", "id", 1);
    private static final IncomingMessage MESSAGE =
            new IncomingMessage("queue", "orders", "key", MessageProperties.none(), new byte[0]);

    @Test
    void after_any_crashes_each_record_is_settled_and_each_repetition_is_flagged() {
        for (int seed = 0; seed < 200; seed++) new Owners(seed).run();
    }

    @Test
    void metadata_fits_the_limit_and_never_covers_an_unsettled_record() {
        var partition = new Partition(TOPIC, 0, Checkpoint.at(0));
        partition.marked(Long.MAX_VALUE);
        partition.fetched(
                LongStream.range(0, 20_000).mapToObj(PartitionTest::record).toList(), 20_000);
        for (var taken = partition.take(); taken != null; taken = partition.take())
            if (taken.record().offset() % 2 == 1)
                partition.settle(taken.record().offset());

        var commit = partition.checkpoint(0).toCommit(TOPIC);

        assertThat(commit.metadata()).hasSizeLessThan(4_096);
        assertThat(requireNonNull(Checkpoint.of(commit, TOPIC)).settled())
                .isNotEmpty()
                .allMatch(range -> range.from() % 2 == 1 && range.to() == range.from() + 1);
    }

    @Test
    void metadata_counts_only_for_its_own_offset_and_topic() {
        var commit = new Checkpoint(5, 9, List.of(new Checkpoint.Range(6, 8))).toCommit(TOPIC);

        assertThat(Checkpoint.of(new OffsetAndMetadata(2, commit.metadata()), TOPIC))
                .isEqualTo(Checkpoint.at(2));
        assertThat(Checkpoint.of(new OffsetAndMetadata(5, "of another program"), TOPIC))
                .isEqualTo(Checkpoint.at(5));
        assertThat(Checkpoint.of(commit, new Topic("orders", "created-again", 1)))
                .isNull();
    }

    private static Fetched record(long offset) {
        return new Fetched(offset, MESSAGE);
    }

    private static final class Owners {
        private static final long END = 150;

        private final String name;
        private final Random random;
        private final TreeSet<Long> log = new TreeSet<>();
        private final Set<Long> delivered = new HashSet<>();
        private final Set<Long> settled = new HashSet<>();
        private final Set<Long> settledAndCommitted = new HashSet<>();
        private final Set<Long> settledHere = new HashSet<>();
        private final List<Fetched> held = new ArrayList<>();
        private OffsetAndMetadata committed = new OffsetAndMetadata(0);
        private Partition partition = new Partition(TOPIC, 0, Checkpoint.at(0));

        Owners(int seed) {
            this.name = "seed " + seed;
            this.random = new Random(seed);
            for (long offset = 0; offset < END; offset++) if (random.nextInt(4) > 0) log.add(offset);
        }

        void run() {
            for (int step = 0; step < 100_000 && committed.offset() < END; step++) {
                int choice = random.nextInt(100);
                if (choice < 10) fetch();
                else if (choice < 50) take();
                else if (choice < 85) settleOrGiveBack();
                else if (choice < 96) commit(Math.max(partition.mark(), partition.next() + 6));
                else changeOwner();
            }
            assertThat(committed.offset()).as(name).isEqualTo(END);
            assertThat(settled).as(name).isEqualTo(log);
        }

        private void fetch() {
            long to = Math.min(END, partition.fetchedTo() + random.nextInt(20));
            partition.fetched(
                    log.subSet(partition.fetchedTo(), to).stream()
                            .map(PartitionTest::record)
                            .toList(),
                    to);
        }

        private void take() {
            var taken = partition.take();
            if (taken == null) return;
            long offset = taken.record().offset();
            assertThat(delivered.add(offset) || taken.isRedelivered())
                    .as("%s: flag of %d", name, offset)
                    .isTrue();
            assertThat(settledAndCommitted.contains(offset))
                    .as("%s: %d again", name, offset)
                    .isFalse();
            held.add(taken.record());
        }

        private void settleOrGiveBack() {
            if (held.isEmpty()) return;
            var record = held.remove(random.nextInt(held.size()));
            if (random.nextInt(8) == 0) {
                partition.giveBack(record);
                return;
            }
            partition.settle(record.offset());
            settled.add(record.offset());
            settledHere.add(record.offset());
        }

        private void commit(long mark) {
            var checkpoint = partition.checkpoint(mark);
            committed = checkpoint.toCommit(TOPIC);
            partition.marked(checkpoint.mark());
            settledAndCommitted.addAll(settledHere);
        }

        private void changeOwner() {
            if (random.nextBoolean()) commit(0);
            held.clear();
            settledHere.clear();
            partition = new Partition(TOPIC, 0, requireNonNull(Checkpoint.of(committed, TOPIC)));
        }
    }
}

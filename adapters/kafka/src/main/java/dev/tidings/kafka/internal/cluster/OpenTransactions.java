package dev.tidings.kafka.internal.cluster;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.internal.client.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the queues that stand at the open transaction of another producer. */
final class OpenTransactions {
    /** Half of a producer's default {@code transaction.timeout.ms}, so that a crashed one shows too. */
    private static final Duration USUAL = Duration.ofSeconds(30);

    private OpenTransactions() {}

    /** Each trouble counts the unread records of the affected partitions. */
    static List<Trouble> find(Topics topics, Map<String, Lags.Group> groups, Heads.Found heads) {
        var old = groups.values().stream()
                .flatMap(group -> group.lags().stream())
                .filter(lag -> Objects.requireNonNullElse(heads.of(lag).age(), Duration.ZERO)
                                .compareTo(USUAL)
                        > 0)
                .collect(Collectors.toSet());
        var stableEnds = topics.stableEnds(old.stream().map(Lag::partition).toList());
        var troubles = new ArrayList<Trouble>();
        groups.forEach((queue, group) -> {
            var places = new TreeSet<String>();
            long count = 0;
            for (var lag : group.lags()) {
                var stable = stableEnds.get(lag.partition());
                if (!old.contains(lag) || stable == null || stable > lag.first()) continue;
                places.add(lag.partition() + " from offset " + stable);
                count += lag.records();
            }
            if (count > 0)
                troubles.add(TroubleKind.TRANSACTION_OPEN.at(
                        queue, count, "another producer's open transaction holds back " + String.join(", ", places)));
        });
        return troubles;
    }
}

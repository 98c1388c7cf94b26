package dev.tidings.operations.trend;

import java.util.List;

/**
 * The trend of one service, or of one of its queues.
 *
 * @param queues the worst first; empty for the trend of a queue
 */
public record ServiceTrend(
        String service, Change total, Series series, List<Change> queues, List<RunningInstance> instances) {

    /** One queue that got worse is enough, because a busy queue must not hide it. */
    public Change.Direction direction() {
        return decisive().direction();
    }

    Change decisive() {
        return queues.stream()
                .filter(each -> each.direction() == Change.Direction.WORSE)
                .findFirst()
                .orElse(total);
    }
}

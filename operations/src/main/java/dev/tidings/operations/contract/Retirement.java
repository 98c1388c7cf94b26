package dev.tidings.operations.contract;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.queue.QueueRefusal;
import dev.tidings.operations.subscription.RecordedQueue;
import java.sql.SQLException;

/**
 * The removal of a service's records about a queue. It deletes no message and leaves the broker alone. A service that
 * still uses the queue records it again within a minute.
 *
 * @param isOfEarlierRelease whether only the announcements of {@link EarlierRelease} go
 */
public record Retirement(String queue, boolean isOfEarlierRelease) {

    /**
     * @return false if the service has no such records
     * @throws QueueRefusal if a move needs them
     */
    public boolean in(Service service, String who, String why) throws SQLException {
        var about = "queue " + queue + (isOfEarlierRelease ? ", earlier release" : "");
        return service.act(new Action(who, "contracts retire", about, why), bound -> retire(bound) ? 1 : 0) > 0;
    }

    private boolean retire(Service service) throws SQLException {
        if (!isOfEarlierRelease && RecordedQueue.isReadable(service)) {
            RecordedQueue.lock(service);
            if (RecordedQueue.named(service, queue)
                    .filter(RecordedQueue::isMoving)
                    .isPresent()) throw QueueRefusal.moving(queue);
        }
        var announcements = service.store().announcements();
        return isOfEarlierRelease ? EarlierRelease.retire(announcements, queue) : announcements.retire(queue);
    }
}

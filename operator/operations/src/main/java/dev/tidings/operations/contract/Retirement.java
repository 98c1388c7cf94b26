package dev.tidings.operations.contract;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.queue.QueueRefusal;
import dev.tidings.operations.subscription.RecordedQueue;
import java.sql.SQLException;

/**
 * The removal of a service's records about a queue. It deletes no message and leaves the broker alone. A service that
 * still uses the queue records it again within a minute.
 */
public record Retirement(String queue) {

    /**
     * @return false if the service has no such records
     * @throws QueueRefusal if a move needs them
     */
    public boolean in(Service service, String who, String why) throws SQLException {
        var about = "queue " + queue;
        return service.act(new Action(who, "contracts retire", about, why), bound -> retire(bound) ? 1 : 0) > 0;
    }

    private boolean retire(Service service) throws SQLException {
        if (RecordedQueue.isReadable(service)) {
            RecordedQueue.lock(service);
            var recorded = RecordedQueue.named(service, queue).orElse(null);
            if (recorded != null && recorded.isMoving()) throw QueueRefusal.moving(queue);
            if (recorded != null && recorded.isDeclared() && !recorded.left().isEmpty()) {
                // No instance would record its leftover bindings again.
                service.update("delete from {schema}.announcement where queue = ?", queue);
                return true;
            }
        }
        return service.store().announcements().retire(queue);
    }
}

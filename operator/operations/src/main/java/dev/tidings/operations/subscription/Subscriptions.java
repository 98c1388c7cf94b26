package dev.tidings.operations.subscription;

import dev.tidings.Pauses.Pause;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The queues that one service consumes. A pause or its end reaches all instances within five seconds. */
public final class Subscriptions {

    private final Service service;

    public Subscriptions(Service service) {
        this.service = service;
    }

    /** @param pause null while the subscription is active */
    public record State(String queue, @Nullable Pause pause) {}

    /** Returns the known and the paused queues, by name. */
    public List<State> list() {
        var queues = new TreeMap<String, State>();
        for (var queue : service.store().consumers()) queues.put(queue, new State(queue, null));
        for (var pause : service.store().pauses().list()) queues.put(pause.queue(), new State(pause.queue(), pause));
        return List.copyOf(queues.values());
    }

    /** Returns whether an instance of the service has consumed the queue. */
    public boolean isKnown(String queue) {
        return service.store().consumers().contains(queue);
    }

    /** @return false if the queue is already paused */
    public boolean pause(String queue, String who, String why) throws SQLException {
        var action = new Action(who, "subscriptions pause", "queue " + queue, why);
        return service.act(action, bound -> bound.store().pauses().pause(queue, why) ? 1 : 0) > 0;
    }

    /** @return false if the queue is not paused */
    public boolean resume(String queue, String who, String why) throws SQLException {
        var action = new Action(who, "subscriptions resume", "queue " + queue, why);
        return service.act(action, bound -> bound.store().pauses().resume(queue) ? 1 : 0) > 0;
    }

    public static ObjectNode json(List<State> states) {
        var root = JsonNodeFactory.instance.objectNode();
        var array = root.putArray("subscriptions");
        for (var state : states) {
            var pause = state.pause();
            var one = array.addObject().put("queue", state.queue()).put("paused", pause != null);
            if (pause != null) one.put("since", pause.since().toString()).put("why", pause.why());
        }
        return root;
    }
}

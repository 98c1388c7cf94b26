package dev.tidings.operations.subscription;

import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.text.Sentences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Lets a queue go on after its database has gone back in time. Its handlers then run again. */
public final class Repair extends CursorChange {

    public Repair(Service service, String queue) {
        super(service, queue);
    }

    @Override
    List<String> plan(QueueCursors state, Instant now) {
        var plan = new ArrayList<String>();
        plan.add(
                state.lacking() > 0
                        ? queue + " handles " + Sentences.count(state.lacking(), "message") + " again."
                        : queue
                                + " has not noticed a restore. If it does, it handles the lost messages again without a pause.");
        plan.add("Its handlers repeat their calls to other systems, such as mails and payments.");
        if (state.past().hasRandomIds())
            plan.add(
                    "A handler has published without stable ids, as from a list or with REQUIRES_NEW. Other services get such"
                            + " messages twice.");
        if (state.missing() > state.lacking())
            plan.add(
                    "The archive has deleted a part of that time. The repair ends the trouble, and brings nothing from then.");
        return plan;
    }

    @Override
    Action action(String who, String why) {
        return new Action(who, "repair", "queue " + queue, why);
    }

    @Override
    QueueCursors apply(Service bound, QueueCursors state, Instant now) {
        return state.with(new QueueCursors.Consent(now, true), ANY_TIME);
    }
}

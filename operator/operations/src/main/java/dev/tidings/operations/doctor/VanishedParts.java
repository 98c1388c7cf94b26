package dev.tidings.operations.doctor;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.ManagementPlugin;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.flow.UnroutedEvents;
import dev.tidings.operations.queue.BrokerLosses;
import dev.tidings.operations.text.Sentences;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Check that the broker has lost no queue or exchange, and that no type has lost its last queue. */
record VanishedParts(Tables tables) implements Check {

    private static final String BINDING_MISSING = "binding-missing";

    @Override
    public String about() {
        return "routes of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        var found = new ArrayList<Finding>();
        for (var loss : new BrokerLosses(tables.service()).list()) found.add(lost(loss));
        for (var type : new UnroutedEvents(tables.service()).list()) if (type.needsPerson()) found.add(unrouted(type));
        return found;
    }

    /** AMQP does not show bindings; the management plug-in does. */
    record Bindings(Service service, ManagementPlugin management) implements Check {

        @Override
        public String about() {
            return "bindings of " + service.name();
        }

        @Override
        public List<Finding> look() throws SQLException {
            try {
                return new BrokerLosses(service)
                        .removedBindings(management).stream().map(this::removed).toList();
            } catch (UnreachableException e) {
                return List.of(Finding.note(BINDING_MISSING, about(), "not checked: " + e.reason()));
            }
        }

        private Finding removed(String binding) {
            return Finding.error(
                    BINDING_MISSING,
                    "binding " + binding,
                    "somebody has removed this binding (queue, exchange and pattern), so the queue misses messages",
                    "Restart the subscriber, so that it binds its queue again. A minute later, find and repair the"
                            + " missing messages with " + Tool.COMMAND + " audit.");
        }
    }

    private Finding lost(Trouble loss) {
        return Finding.of(
                        TroubleKind.TOPOLOGY_LOST,
                        loss.name(),
                        loss.name() + " of " + tables.schema(),
                        loss.reason(),
                        "Start all subscribers; if only an exchange or a binding was deleted, restart them, so that they bind their queues again. A minute later, find and repair the missing messages with "
                                + Tool.COMMAND + " audit. Then run: " + Tool.COMMAND + " queues clear-lost --schema "
                                + tables.schema())
                .saying("About " + loss.name() + ": " + loss.reason() + ".");
    }

    private Finding unrouted(UnroutedEvents.Type type) {
        var arguments = " " + type.name() + " --schema " + tables.schema();
        return Finding.of(
                        TroubleKind.EVENTS_UNROUTED,
                        type.name(),
                        about(),
                        "events of " + type.name() + " that no queue took, although one did before: " + type.kept()
                                + " kept, " + type.lost() + " lost",
                        "Start the subscriber, so that it binds its queue. Then run: " + Tool.COMMAND + " unrouted send"
                                + arguments
                                + ". If the type needs no subscriber any more, or has only a broadcast, run: "
                                + Tool.COMMAND
                                + " unrouted dismiss" + arguments + " --because TEXT")
                .saying("No queue has taken " + Sentences.count(type.kept() + type.lost(), "event") + " of the type "
                        + type.name() + ", although one did before.");
    }
}

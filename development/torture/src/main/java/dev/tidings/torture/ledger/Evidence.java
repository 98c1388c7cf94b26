package dev.tidings.torture.ledger;

import java.util.List;
import java.util.Map;

/**
 * The state at the end of a run.
 *
 * @param money sum of all accounts of producers and consumers
 * @param tries number of attempts to book each transfer that makes trouble
 */
public record Evidence(List<Effect> effects, long money, Map<String, Integer> tries, Remains remains) {

    public Evidence {
        effects = List.copyOf(effects);
        tries = Map.copyOf(tries);
    }

    /**
     * Messages that have not taken effect.
     *
     * @param outbox descriptions of the rows in outboxes, scheduled messages included
     * @param unhandled messages that consumers have stored
     * @param queues number of messages in each queue, unsettled ones included
     */
    public record Remains(List<String> outbox, List<Waiting> unhandled, Map<String, Long> queues) {

        public Remains {
            outbox = List.copyOf(outbox);
            unhandled = List.copyOf(unhandled);
            queues = Map.copyOf(queues);
        }
    }

    /**
     * A message that a consumer has stored.
     *
     * @param transfer id of its transfer
     */
    public record Waiting(String queue, String state, String transfer, String reason) {}
}

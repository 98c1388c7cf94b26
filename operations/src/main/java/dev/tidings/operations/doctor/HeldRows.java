package dev.tidings.operations.doctor;

import dev.tidings.postgres.StoreInspection;
import dev.tidings.spi.store.OutboxView.HeldBack;
import java.util.List;

/** Check that no row of the outbox waits for a retry or for a person. */
final class HeldRows implements Check {

    private static final String HELD = "rows-held";
    private static final String GIVEN_UP = "rows-given-up";

    private final StoreInspection store;
    private final OutboxReading outbox;

    HeldRows(StoreInspection store, OutboxReading outbox) {
        this.store = store;
        this.outbox = outbox;
    }

    @Override
    public String about() {
        return "outbox of " + store.schema();
    }

    @Override
    public List<Finding> look() {
        return outbox.status().held().stream()
                .map(rows -> rows.givenUp() ? givenUp(rows) : held(rows))
                .toList();
    }

    private Finding held(HeldBack held) {
        return Finding.warning(
                HELD,
                about(),
                "rows of " + held.type() + " held back: " + held.rows() + ", because: " + held.reason(),
                held.reason().startsWith("behind")
                        ? "They follow earlier rows that are held. See the finding about those."
                        : cure(held.reason())
                                + " The relay retries them; later rows of the same subjects wait until then.");
    }

    /** Returns the remedy for a reason. If the broker refused the rows, the reason begins with its own words. */
    private static String cure(String reason) {
        if (reason.contains("ACCESS_REFUSED"))
            return "Let the services' user write to that exchange (rabbitmqctl set_permissions).";
        if (reason.contains("PRECONDITION_FAILED"))
            return "See the broker's limits, such as max_message_size, and make the message smaller.";
        if (reason.contains("no queue"))
            return "Start the service that subscribes: it declares the queue and the binding.";
        return "See the broker's policies and limits, and its log.";
    }

    private Finding givenUp(HeldBack rows) {
        var table = store.schema() + ".outbox";
        var those = " where given_up_at is not null and type = '" + rows.type().replace("'", "''") + "'";
        return Finding.warning(
                GIVEN_UP,
                about(),
                "rows of " + rows.type() + " that the relay does not try again: " + rows.rows() + ", " + rows.reason(),
                "No other rows wait for them. If nobody needs them, delete them: delete from "
                        + table
                        + those + "; otherwise, once their queue exists, send them again: update " + table
                        + " set given_up_at = null, held_until = now()" + those + ";");
    }
}

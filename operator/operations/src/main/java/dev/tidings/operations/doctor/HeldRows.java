package dev.tidings.operations.doctor;

import dev.tidings.internal.store.OutboxView.HeldBack;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.util.List;

/** Check that no row of the outbox waits for a retry or for a person. */
final class HeldRows implements Check {

    private final Tables tables;

    HeldRows(Tables tables) {
        this.tables = tables;
    }

    @Override
    public String about() {
        return "outbox of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        var groups = tables.held();
        long all = groups.stream().mapToLong(HeldBack::rows).sum();
        return groups.stream()
                .map(rows -> (rows.givenUp() ? givenUp(rows, all) : held(rows, all))
                        .where("type", rows.type())
                        .where("reason", rows.reason())
                        .where("state", rows.givenUp() ? "given-up" : "held"))
                .toList();
    }

    private Finding held(HeldBack held, long all) {
        return Finding.of(
                        TroubleKind.ROWS_HELD,
                        held.type(),
                        about(),
                        "rows of " + held.type() + " held back: " + tables.count(held.rows(), all) + ", because: "
                                + held.reason(),
                        held.reason().startsWith("behind")
                                ? "They follow earlier rows that are held. See the finding about those."
                                : cure(held.reason())
                                        + " The relay retries them; later rows of the same subjects wait until then.")
                .saying("The outbox holds back "
                        + Sentences.count(tables.count(held.rows(), all), "message", "messages") + " of the type "
                        + held.type() + ". The reason is " + Sentences.quoted(held.reason()) + ".");
    }

    /** Returns the remedy for a reason. If the broker refused the rows, the reason begins with its own words. */
    private static String cure(String reason) {
        if (reason.contains("ACCESS_REFUSED"))
            return "Let the services' user write to that exchange (rabbitmqctl set_permissions).";
        if (reason.contains("PRECONDITION_FAILED"))
            return "See the broker's limits, such as max_message_size, and make the message smaller.";
        if (reason.matches("(?s).*\\btopic \\S+: .*"))
            return "Check that the topic exists, that the services' user may write to it, and its max.message.bytes.";
        if (reason.contains("no queue"))
            return "Start the service that subscribes: it declares the queue and the binding.";
        return "See the broker's policies and limits, and its log.";
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private Finding givenUp(HeldBack rows, long all) {
        var table = tables.schema() + ".outbox";
        var those = " where given_up_at is not null and type = " + literal(rows.type()) + " and reason = "
                + literal(rows.reason());
        return Finding.of(
                        TroubleKind.ROWS_GIVEN_UP,
                        rows.type(),
                        about(),
                        "rows of " + rows.type() + " that the relay does not try again: "
                                + tables.count(rows.rows(), all) + ", " + rows.reason(),
                        "No other rows wait for them. If nobody needs them, delete them: delete from "
                                + table
                                + those + "; otherwise, once their queue exists, send them again: update " + table
                                + " set given_up_at = null, held_until = now()" + those + ";")
                .saying("The relay has given up "
                        + Sentences.count(tables.count(rows.rows(), all), "message", "messages") + " of the type "
                        + rows.type() + ". The reason is " + Sentences.quoted(rows.reason()) + ".");
    }
}

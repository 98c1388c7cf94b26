package dev.tidings.postgres.internal.schema;

import dev.tidings.postgres.internal.service.PostgresBrokerNotes;
import java.util.List;

/** The tables that the migrations create. */
public final class StoreTables {

    /** The tables of the migrations, without the inbox's daily partitions. */
    public static final List<String> ALL = List.of(
            "outbox",
            "outbox_lane",
            "outbox_relay",
            "outbox_floor",
            "scheduled",
            "inbox",
            "inbox_rest",
            "inbox_untimed",
            "inbox_consumer",
            "inbox_horizon",
            "unhandled",
            "saga",
            "saga_transition",
            "saga_participation",
            "subscription_pause",
            "message_history",
            "announcement",
            "event_stream",
            "event",
            "event_appended",
            "event_projection",
            "event_definition",
            "event_projector",
            "event_parked",
            "event_tag",
            "event_state",
            "personal_key",
            "instance_trouble",
            "recurrence",
            "service_queue",
            "service_binding",
            "service_publication",
            "service_saga_step",
            "operator_job",
            "operator_job_letters",
            "operator_audit",
            "saga_wait",
            "saga_event",
            "saga_wait_step",
            "service_instance",
            "service_trend",
            "service_revision",
            "service_declaration",
            "service_link",
            "service_dropped",
            PostgresBrokerNotes.TABLE,
            "archive",
            "archive_state",
            "archive_loss",
            "operator_note",
            "outbox_subject",
            "outbox_link",
            "queue_start",
            "queue_turn",
            "queue_holder",
            "queue_passed", "archive_type", "archive_step", "archive_reader", "archive_erasure", "queue_cursor", "queue_progress");

    private StoreTables() {}
}

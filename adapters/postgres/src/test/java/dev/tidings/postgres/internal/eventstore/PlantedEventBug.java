package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.postgres.fixtures.OwnSchema;
import java.sql.SQLException;
import java.util.List;

/**
 * Faults in the SQL of the event store, as a maintainer could make them, each with the case of the store contract that
 * finds it.
 */
enum PlantedEventBug {

    /** H40: readers do not know of open transactions. */
    AN_APPEND_DOES_NOT_REGISTER(
            "a_reader_stops_before_events_that_may_come",
            edit("event_append", "if coalesce(current_setting(registered, true), '') = '' then", "if false then")),

    AN_APPEND_OF_ONE_EVENT_DOES_NOT_REGISTER(
            "a_reader_stops_before_events_that_may_come",
            edit("event_append_one", "is distinct from 'yes' then", "is null and false then")),

    AN_APPEND_OF_ONE_EVENT_IGNORES_THE_VERSION(
            "an_unexpected_version_is_a_conflict",
            edit("event_append_one", "and (wanted = -1 or s.version = wanted)", "")),

    /** The next transaction of the session does not register. */
    AN_APPEND_IS_REGISTERED_FOR_ITS_SESSION(
            "a_reader_stops_before_events_that_may_come",
            edit("event_append", "set_config(registered, 'yes', true)", "set_config(registered, 'yes', false)")),

    /** H41: a later version gets a lower position. */
    POSITIONS_ARE_DRAWN_BEFORE_THE_STREAM_IS_LOCKED(
            "an_append_that_waits_gets_later_positions",
            edit("event_append", "known bigint;", "known bigint; early constant bigint := nextval('event_position');"),
            edit("event_append", "values (nextval('event_position'),", "values (early,")),

    /** A session's later events appear behind readers. */
    SESSIONS_KEEP_POSITIONS_FOR_LATER(
            "a_reader_beside_many_writers_misses_nothing", "alter sequence {schema}.event_position cache 20"),

    /** An append can register between the two reads. Here, they are 20 milliseconds apart to make it happen. */
    OPEN_APPENDS_ARE_READ_BEFORE_THE_NEWEST_POSITION(
            "an_append_during_a_read_is_not_missed",
            edit("event_horizon", "newest := coalesce(pg_sequence_last_value('event_position'), 0);", ""),
            edit("event_horizon", "newest := least(newest, first_open);", """
                    perform pg_sleep(0.02);
                    newest := least(pg_sequence_last_value('event_position'), first_open);""")),

    /** An event commits between the horizon and the page, while an earlier one is still open. */
    A_PAGE_GOES_BEYOND_THE_HORIZON(
            "a_reader_stops_before_events_that_may_come",
            edit("event_next", "and (o.type, o.position) <= (wanted.type, up_to)", "and o.type = wanted.type")),

    /** The second of two simultaneous appends does not see the first. */
    AN_APPEND_ID_IS_LOOKED_UP_BEFORE_THE_LOCK(
            "a_repeated_append_waits_for_the_first_ones_answer",
            edit("event_append", "conflict := false;", """
                    conflict := false;
                    select a.version into version from event_appended a
                     where a.stream_type = of_type and a.stream_id = of_id and a.id = append_id;
                    if found then return; end if;"""),
            edit("event_append", "if append_id is not null then\n        select", "if false then\n        select")),

    A_REPEATED_APPEND_RAISES_THE_VERSION(
            "a_repeated_append_leaves_the_version_alone",
            edit(
                    "event_append",
                    "update event_stream s set version = known where",
                    "perform 1 from event_stream s where")),

    /** The version is raised first, and the expectation is checked afterwards. */
    A_CONFLICT_RAISES_THE_VERSION(
            "after_a_conflict_the_transaction_reads_the_winning_events",
            edit("event_append", "and (wanted = -1 or s.version = wanted or (wanted = -2 and s.version > 0))", ""),
            edit("event_append", "exit when found;", """
                    if found and wanted >= 0 and known <> wanted then
                        version := known;
                        conflict := true;
                        return;
                    end if;
                    exit when found;""")),

    /** Epoch and position start again. */
    A_PROJECTION_IS_DELETED_WHEN_ITS_OWNER_LEAVES("an_owner_that_gives_up_is_replaced_at_once", """
            create function {schema}.clean_up() returns trigger language plpgsql as $$
            begin
                delete from {schema}.event_projection where name = new.name and expires_at <= clock_timestamp();
                return null;
            end $$;
            create trigger clean_up after update on {schema}.event_projection
                for each row execute function {schema}.clean_up()"""),

    /** H42: when the same owner returns, its former transactions are valid again. */
    AN_EPOCH_BELONGS_TO_AN_OWNER("an_owner_whose_lease_has_ended_counts_as_new", """
            create function {schema}.keep_epoch() returns trigger language plpgsql as $$
            begin
                if new.owner = old.owner then new.epoch := old.epoch; end if;
                return new;
            end $$;
            create trigger keep_epoch before update on {schema}.event_projection
                for each row execute function {schema}.keep_epoch()""");

    private final String finder;
    private final String sql;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<Edit> edits;

    PlantedEventBug(String finder, Edit... edits) {
        this.finder = finder;
        this.sql = "";
        this.edits = List.of(edits);
    }

    PlantedEventBug(String finder, String sql) {
        this.finder = finder;
        this.sql = sql;
        this.edits = List.of();
    }

    /** A replacement in the source of a function. */
    private record Edit(String function, String text, String other) {

        void in(OwnSchema schema) throws SQLException {
            var source = schema.text("select pg_get_functiondef('{schema}." + function + "'::regproc)");
            assertThat(source).as("the source of %s", function).contains(text);
            schema.execute(source.replace(text, other));
        }
    }

    private static Edit edit(String function, String text, String other) {
        return new Edit(function, text, other);
    }

    /** Returns the name of a case of the store contract. */
    String finder() {
        return finder;
    }

    /** Makes all appends use {@code event_append}, also those of a single event. */
    static void closeShortCut(OwnSchema schema) throws SQLException {
        edit("event_append_one", "\nbegin\n", "\nbegin return null;\n").in(schema);
    }

    void plant(OwnSchema schema) throws SQLException {
        if (edits.stream().anyMatch(edit -> edit.function().equals("event_append"))) closeShortCut(schema);
        for (var edit : edits) edit.in(schema);
        if (!sql.isEmpty()) schema.execute(sql);
    }
}

package dev.tidings.postgres.internal.schema;

import dev.tidings.ConfigurationException;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads the migrations, and puts their guards around them. */
public final class MigrationScripts {

    public static final String LOCATION = "dev/tidings/postgres/migrations";

    private static final List<String> FILES = List.of(
            "V1__outbox.sql",
            "V2__inbox.sql",
            "V3__scheduled.sql",
            "V4__unhandled.sql",
            "V5__saga.sql",
            "V6__attention.sql",
            "V7__pause.sql",
            "V8__history.sql",
            "V9__planner.sql",
            "V10__announcement.sql",
            "V11__event.sql",
            "V12__projection.sql",
            "V13__event_tag.sql",
            "V14__personal_data.sql",
            "V15__inbox_identity.sql",
            "V16__another_server.sql",
            "V17__bounded_work.sql",
            "V18__recurrence.sql",
            "V19__operations.sql",
            "V20__less_work.sql",
            "V21__short_statements.sql",
            "V22__saga_wait.sql",
            "V23__trends.sql",
            "V24__active_relay.sql",
            "V25__changes.sql",
            "V26__broker_notes.sql",
            "V27__reservations.sql",
            "V28__rows_below_floors.sql",
            "V29__archive.sql",
            "V30__routes.sql",
            "V31__audit_evidence.sql",
            "V32__work_due.sql",
            "V33__one_stop.sql",
            "V34__links.sql",
            "V35__followers.sql",
            "V36__starts.sql",
            "V37__healing.sql",
            "V38__owners_and_contents.sql",
            "V39__tenants_and_definitions.sql");

    /**
     * Looks first, because {@code create schema if not exists} needs the right to create schemas even if the schema
     * exists.
     */
    private static final String SCHEMA = """
        do $$ begin
            if to_regnamespace('{schema}') is null then
                create schema {schema};
            end if;
        end $$;
        set local search_path to {schema};
        """;

    /** Tables of format 1 count as this migration, to which {@link #CONVERSION} brings them. */
    static final int FORMAT_1 = 5;

    private static final String CONVERSION = "beforeMigrate__1_convert_format_1.sql";
    private static final String GIVE_WAY = "beforeEachMigrate__give_way.sql";

    /**
     * Takes the turn, which a silent client loses. Refuses tables of another version, on which the script would skip or
     * repeat migrations. Also refuses a renamed schema, and one without its tables.
     */
    private static final String GUARD = """
        do $$
        declare
            version int := 0;
            former_name constant text := ({former name});
        begin
            set local idle_in_transaction_session_timeout to '30s';
            perform pg_advisory_xact_lock(hashtext('migrate tidings {schema}'));
            if exists (select from pg_proc where pronamespace = to_regnamespace('{schema}') and proname = 'store_last_migration') then
                version := {schema}.store_last_migration();
            elsif exists (select from pg_proc where pronamespace = to_regnamespace('{schema}') and proname = 'store_version') then
                version := {schema}.store_version();
            elsif to_regproc('{schema}.inbox_sighting') is not null then
                version := {format 1};
            end if;
            if former_name is not null then
                raise exception 'Schema {schema} was renamed, and its functions still look for their tables in %.', former_name
                    using hint = 'Give the schema its former name.';
            end if;
            if version > 0 and to_regclass('{schema}.outbox') is null then
                raise exception 'Schema {schema} is at migration %, but its tables were dropped.', version
                    using hint = 'Restore them.';
            end if;
            if least(version, {latest}) <> {after} then
                raise exception 'Schema {schema} is at migration %, and this script begins after migration {after}.', version
                    using hint = case when version >= {latest} then 'The tables are up to date.'
                                      else 'Print the script with --after ' || version || '.' end;
            end if;
        end $$;
        """;

    /**
     * Lets the owner of the tables own the new objects too, if a superuser or a member of that role upgrades. The
     * owner's default privileges then apply, and the owner can run the next migration.
     */
    private static final String AS_OWNER = """
        do $$ begin
            perform set_config('role', pg_get_userbyid(c.relowner), true) from pg_class c
             where c.oid = to_regclass('{schema}.outbox') and pg_has_role(c.relowner, 'usage')
               and has_schema_privilege(c.relowner, c.relnamespace, 'create')
               and not exists (select from pg_proc p where p.pronamespace = c.relnamespace and p.proowner <> c.relowner
                                  and p.proname = any('{{functions}}'));
        exception when insufficient_privilege then
            null; -- this member may not set the role
        end $$;
        """;

    private static final Pattern FUNCTION = Pattern.compile("(?m)^create (?:or replace )?function (\\w+)");

    public static final int LATEST = FILES.size();

    private MigrationScripts() {}

    /** Returns the migrations after a given one, without a transaction. */
    public static String statements(String schema, int after) {
        return String.join("", parts(schema, after));
    }

    /**
     * Returns these statements in parts that fit into a socket's buffer. Behind unsent statements, the server cannot
     * see that its client has died, and keeps the locks.
     */
    static List<String> parts(String schema, int after) {
        if (after < 0 || after > LATEST)
            throw new ConfigurationException(
                    "There is no migration " + after + ". Use a number from 0 to " + LATEST + ".");
        var guard = GUARD.replace("{format 1}", String.valueOf(FORMAT_1))
                .replace("{former name}", FunctionPaths.FORMER_NAME)
                .replace("{latest}", String.valueOf(LATEST))
                .replace("{after}", String.valueOf(after));
        var asOwner = AS_OWNER.replace("{functions}", String.join(", ", functions()));
        var parts = new ArrayList<String>();
        parts.add(new Schema(schema).in(guard + (after > 0 ? asOwner + SCHEMA + FunctionPaths.SAVE : SCHEMA)));
        var files = new ArrayList<String>();
        if (after > 0) files.add(GIVE_WAY);
        if (after == FORMAT_1) files.add(CONVERSION);
        files.addAll(FILES.subList(after, LATEST));
        for (var file : files) parts.add("\n-- " + file + "\n\n" + read(file));
        if (after > 0) parts.add(new Schema(schema).in(FunctionPaths.RESTORE));
        return parts;
    }

    /** Returns the limits of a migration's transaction. They apply whatever tables are on the caller's search path. */
    static String limits() {
        return "set local search_path to pg_catalog;\n" + read(GIVE_WAY) + "set local search_path to default";
    }

    /** Returns the names of all functions that the migrations create. */
    public static Set<String> functions() {
        var names = new TreeSet<String>();
        for (var file : FILES) for (var made = FUNCTION.matcher(read(file)); made.find(); ) names.add(made.group(1));
        return names;
    }

    private static String read(String file) {
        try (var in = MigrationScripts.class.getClassLoader().getResourceAsStream(LOCATION + "/" + file)) {
            if (in == null) throw new IllegalStateException(LOCATION + "/" + file + " is not in the jar");
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.tidings.spring.internal.store;

import dev.tidings.postgres.Migrations;
import dev.tidings.spi.DatabaseOutage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** The search path that Flyway gives new functions. An application's triggers on the store's tables may rely on it. */
final class SessionSearchPath {

    private static final Pattern FUNCTION =
            Pattern.compile("(?m)^create (?:or replace )?(?:function|procedure) (\\w+)");

    /** One request, so that a frozen client holds no lock. An instance that waited sees the work of the first. */
    private static final String APPEND = """
        set transaction isolation level read committed;
        do $$
        declare
            path constant text := current_setting('search_path');
            statement text;
        begin
            set local search_path to {schema};
            set local lock_timeout to 0;
            perform pg_advisory_xact_lock(hashtext('search path of tidings {schema}'));
            foreach statement in array array(
                select format('alter routine %s set search_path from current', p.oid::regprocedure) from pg_proc p
                 where p.pronamespace = to_regnamespace('{schema}') and p.proname = any('{{functions}}')
                   and 'search_path=' || current_setting('search_path') = any(p.proconfig)
                   and pg_has_role(p.proowner, 'usage') and trim(path) <> '')
            loop
                perform set_config('search_path', '{schema}, ' || path, true);
                execute statement;
            end loop;
        end $$;
        commit""";

    private SessionSearchPath() {}

    /** Appends the session's path to that of the store's functions that search only their schema. */
    static void append(DataSource dataSource, String schema) {
        var functions = FUNCTION.matcher(Migrations.script(schema))
                .results()
                .map(function -> function.group(1))
                .distinct()
                .collect(Collectors.joining(","));
        DatabaseOutage.ask(() -> {
            try (var connection = dataSource.getConnection();
                    var statement = connection.createStatement()) {
                boolean autoCommit = connection.getAutoCommit();
                connection.setAutoCommit(false);
                try {
                    return statement.execute(APPEND.replace("{schema}", schema).replace("{functions}", functions));
                } finally {
                    if (!connection.isClosed()) {
                        connection.rollback(); // needed only after a failure
                        connection.setAutoCommit(autoCommit);
                    }
                }
            }
        });
    }
}

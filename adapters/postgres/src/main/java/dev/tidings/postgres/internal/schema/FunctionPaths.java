package dev.tidings.postgres.internal.schema;

/**
 * SQL about the search paths of the store's functions. Migrations see only their own schema, so that no other object can
 * get in their way. Earlier functions may have a longer path, which a user's trigger may need.
 */
final class FunctionPaths {

    /**
     * Selects the former name of a renamed schema. The path of {@code inbox_add_day} has no second schema, which could be
     * the new name.
     */
    static final String FORMER_NAME = """
        select substring(setting from '=([^,]*)') from pg_proc p, unnest(p.proconfig) setting
         where p.pronamespace = to_regnamespace('{schema}') and p.proname in ('outbox_claim', 'inbox_add_day')
           and setting like 'search_path=%' and setting !~* '[=, ]"?{schema}"?(,|$)|="[$]user"' limit 1""";

    /** Saves the paths until the end of the transaction. */
    static final String SAVE = """
        do $$ begin
            perform set_config('tidings.function_paths', coalesce(jsonb_agg(f), '[]')::text, true)
               from (select p.oid as id, p.proname as name, substring(setting from '=(.*)') as path
                       from pg_proc p, unnest(p.proconfig) setting
                      where p.pronamespace = to_regnamespace('{schema}') and setting like 'search_path=_%') f;
        end $$;
        """;

    /** Gives a replaced function its saved path, and a new one that of {@code outbox_claim}. */
    static final String RESTORE = """

        -- Functions keep their search path.
        do $$
        declare
            own constant text := current_setting('search_path');
            saved constant jsonb := current_setting('tidings.function_paths');
            f record;
        begin
            for f in
                select format('alter routine %s set search_path from current', p.oid::regprocedure) as statement,
                       case when path ~ '^"?{schema}"?(,|$)' then path else own || ', ' || path end as path
                  from pg_proc p,
                       lateral (select path from jsonb_to_recordset(saved) s (id oid, name text, path text)
                                 where name in (p.proname, 'outbox_claim')
                                 order by id = p.oid desc, name = p.proname desc, id limit 1) earlier
                 where p.pronamespace = to_regnamespace('{schema}') and 'search_path=' || own = any(p.proconfig)
                   and path <> own
            loop
                perform set_config('search_path', f.path, true);
                execute f.statement;
                set local search_path to {schema};
            end loop;
        end $$;
        """;

    private FunctionPaths() {}
}

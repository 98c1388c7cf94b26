-- For Flyway only. The tables know their version; Flyway's history does not, if migrations ran in another way or Flyway
-- was killed before it recorded one. A new baseline then lets Flyway continue from the version of the tables.
do $$
declare
    history constant regclass := to_regclass(format('%I.%I', current_schema(), '${flyway:table}'));
    -- Before migration 33, the function had another name.
    latest constant regproc := coalesce(to_regproc(format('%I.store_last_migration', current_schema())),
                                        to_regproc(format('%I.store_version', current_schema())));
    lags constant text := format('not exists (select from %s where version = %s()::text)', history, latest);
    is_behind boolean;
begin
    if history is null or latest is null then
        return;
    end if;
    execute 'select ' || lags into is_behind;
    if is_behind then
        -- Waits for another Flyway that is between a migration and its record, but not for a backup.
        set local lock_timeout to '10s';
        execute format('lock table %s in access exclusive mode', history);
        execute format($insert$
            insert into %1$s (installed_rank, version, description, type, script, installed_by, execution_time, success)
            select (select coalesce(max(installed_rank), 0) + 1 from %1$s), %3$s(), '<< Flyway Baseline >>',
                   'BASELINE', '<< Flyway Baseline >>', current_user, 0, true
             where %2$s$insert$, history, lags, latest);
    end if;
end $$;

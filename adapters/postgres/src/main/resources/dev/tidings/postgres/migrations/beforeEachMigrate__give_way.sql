-- All statements on a table queue behind a migration that waits for its lock, so the migration fails first. A client
-- loses its locks if it dies, if its host does not answer, or if it freezes between two requests.
do $$
begin
    if to_regproc(format('%I.store_last_migration', current_schema())) is not null then
        -- Flyway also runs this file before the application's own migrations, if it has both locations.
        if store_last_migration() >= 39 then
            return;
        end if;
    end if;
    set local lock_timeout to '200ms';
    set local idle_in_transaction_session_timeout to '30s';
    set local tcp_keepalives_idle to '10s';
    set local tcp_keepalives_interval to '5s';
    set local tcp_user_timeout to '30s';
    begin
        set local client_connection_check_interval to '1s';
    exception when invalid_parameter_value then
        null; -- a server on Windows cannot check
    end;
end $$;

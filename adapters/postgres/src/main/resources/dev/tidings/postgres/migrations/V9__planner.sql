-- Planner hints for the functions that read tables, in one place.
--
-- Each function finds its rows by an index. While a table is small or its statistics are old, the planner may prefer to
-- read all of it, and the table may have a million rows a minute later. So scans of whole tables are off, and joins
-- that need them. The hints need jit = off: up to PostgreSQL 17, a hint raises the estimated cost of a plan, and
-- PostgreSQL compiles expensive plans at each call.
--
-- "create or replace function" removes these settings. A migration that replaces a function calls this procedure again.
create procedure hint_planner() language plpgsql set search_path from current as $$
declare
    f regprocedure;
begin
    for f in
        -- By name, because the schema may hold functions of other programs.
        select p.oid from pg_proc p
         where p.pronamespace = current_schema()::regnamespace and p.proname = any(array[
               'outbox_claim', 'outbox_remove', 'outbox_free', 'outbox_hold', 'outbox_free_stranded',
               'scheduled_move', 'scheduled_cancel', 'inbox_lookup', 'inbox_forget_rest',
               'unhandled_is_blocked', 'unhandled_due', 'unhandled_claim', 'unhandled_renew', 'unhandled_release',
               'unhandled_retry_now', 'unhandled_fail', 'unhandled_recall', 'unhandled_settle', 'unhandled_next',
               'unhandled_promote', 'unhandled_discard', 'unhandled_purge',
               'saga_change', 'saga_lock', 'saga_find', 'saga_next', 'saga_put_off', 'saga_may_wait', 'lock_participation',
               'needs_attention', 'backlogs'])
    loop
        execute format('alter function %s set enable_seqscan = off', f);
        execute format('alter function %s set enable_bitmapscan = off', f);
        execute format('alter function %s set enable_mergejoin = off', f);
        execute format('alter function %s set enable_hashjoin = off', f);
        execute format('alter function %s set jit = off', f);
        execute format('alter function %s set plan_cache_mode = force_generic_plan', f);
    end loop;
end $$;

revoke all on procedure hint_planner() from public;

call hint_planner();

create or replace function store_version() returns int language sql immutable as 'select 9';

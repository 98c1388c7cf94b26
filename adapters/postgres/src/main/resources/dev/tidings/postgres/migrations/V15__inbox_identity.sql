-- Returns whether a copy of a message took effect, whatever its time was. It searches each partition of the inbox.
create function inbox_knows(of_consumer text, of_source text, of_id text) returns boolean
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    return exists (select from inbox i where i.consumer = of_consumer and i.source = of_source and i.id = of_id);
end $$;

create or replace function store_version() returns int language sql immutable as 'select 15';

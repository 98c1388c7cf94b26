-- Returns whether a new row may be sent from memory: all waiting rows of its subject must be earlier ones of the same
-- sender. A row without a subject leads the followers that name its id.
--
-- It says no if the lane is too far above its floor, or if its snapshot or its role could hide a row. A floor counts
-- only on the server and with the sequence for which it was stored. A row below it shows that the sequence was set back.
-- As in outbox_floors, the search skips the start of the lane only while deleted rows are many.
create or replace function outbox_is_next(server bigint, of_lane smallint, counter regclass, of_subject text, first_ticket bigint,
                               own_ticket bigint) returns boolean
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    floor_id bigint;
    from_id bigint;
begin
    if of_subject is null then
        return true;
    end if;
    if current_setting('transaction_isolation') not like 'read %' or not has_table_privilege('outbox'::regclass, 'select')
       or not has_table_privilege('outbox_floor'::regclass, 'select') then
        return false;
    end if;
    select case when f.origin = concat_ws(' ', server, pg_relation_filenode('outbox'), pg_relation_filenode(counter))
                then f.id end into floor_id
      from outbox_floor f where f.lane between of_lane and of_lane order by f.lane desc limit 1;
    floor_id := coalesce(floor_id, 0);
    if coalesce(pg_sequence_last_value(counter), 0) - floor_id not between 0 and 1000 then
        return false;
    end if;
    from_id := case when pg_stat_get_dead_tuples('outbox'::regclass) < 10000 then 0 else floor_id - 8 end;
    perform from outbox o
      where o.lane = of_lane and o.id > from_id
        and (o.id <= floor_id or (coalesce(o.subject, 'tidings:after:' || o.message_id) = of_subject
                                  and (o.reserved_until is null or o.ticket not between first_ticket and own_ticket)))
      order by o.id desc limit 1;
    return not found;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 28';

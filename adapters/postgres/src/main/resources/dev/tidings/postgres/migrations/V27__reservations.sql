lock table outbox, outbox_relay;

-- Set if the committing instance has asked to send the row itself. It tells the row from one that gets its id again.
alter table outbox add column ticket bigint;

-- Until then, relays leave the row and its followers alone. Null if it was never reserved, or is released.
alter table outbox add column reserved_until timestamptz;

-- Relays of earlier releases would send reserved rows too. Nobody reserves while one of them runs.
alter table outbox_relay add column knows_reservations boolean not null default false;

-- Returns whether a new row may be sent from memory: all waiting rows of its subject must be earlier ones of the same
-- sender. A row without a subject leads the followers that name its id.
--
-- It reads the lane from its floor, and says no if that is too far, or if its snapshot or its role could hide a row. A
-- floor counts only on the server and with the sequence for which it was stored. As in outbox_floors, a row just
-- below it shows that the sequence was set back.
create function outbox_is_next(server bigint, of_lane smallint, counter regclass, of_subject text, first_ticket bigint,
                               own_ticket bigint) returns boolean
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    floor_id bigint;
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
    perform from outbox o
      where o.lane = of_lane and o.id > floor_id - 8
        and (o.id <= floor_id or (coalesce(o.subject, 'tidings:after:' || o.message_id) = of_subject
                                  and (o.reserved_until is null or o.ticket not between first_ticket and own_ticket)))
      order by o.id desc limit 1;
    return not found;
end $$;

-- Returns the reservations of those rows that exist. "number" counts the arguments from 1.
create function outbox_find(lanes smallint[], ids bigint[]) returns table (number int, ticket bigint, is_reserved boolean)
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
begin
    return query
    select k.number::int, o.ticket, o.reserved_until > clock_timestamp()
      from unnest(lanes, ids) with ordinality k(lane, id, number)
     cross join lateral (select o.ticket, o.reserved_until from outbox o where o.lane = k.lane and o.id = k.id offset 0) o;
end $$;

-- Deletes a sender's first rows, releases the next ones, and extends the rest. Held rows belong to the relay, and
-- locked ones are left to it.
--
-- It does not wait for the disk. A crash brings rows back, and each relay then reads its lanes again.
create function outbox_settle(lanes smallint[], ids bigint[], tickets bigint[], confirmed int, released int, lasts_ms bigint)
    returns void
    language plpgsql volatile set search_path from current set plan_cache_mode = force_generic_plan
    set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    places tid[];
begin
    perform set_config('synchronous_commit', 'off', true);
    places := array(select (select o.ctid from outbox o
                             where o.lane = k.lane and o.id = k.id and o.ticket = k.ticket and o.held_until is null
                               for update skip locked)
                      from unnest(lanes, ids, tickets) k(lane, id, ticket));
    delete from outbox o where o.ctid = any(places[:confirmed]);
    if cardinality(places) > confirmed then
        update outbox o set reserved_until = null where o.ctid = any(places[confirmed + 1:confirmed + released]);
        update outbox o set reserved_until = clock_timestamp() + lasts_ms * interval '1 ms'
         where o.ctid = any(places[confirmed + released + 1:]) and o.reserved_until > clock_timestamp();
    end if;
end $$;

-- Roles that may call the other functions may call these.
do $$
declare
    statement text;
begin
    for statement in
        select format('grant execute on function outbox_is_next, outbox_find, outbox_settle to %s', a.grantee::regrole)
          from pg_proc p, aclexplode(p.proacl) a
         where p.oid = 'saga_find(uuid)'::regprocedure and a.grantee <> 0
    loop
        execute statement;
    end loop;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 27';

-- A sequence need not agree with its table. A standby's is up to 32 ahead and may fall back at the next switchover.
-- Logical replication does not copy it at all.

-- Returns the position of the newest event below which no event can appear any more. Only open transactions that append
-- events delay it.
--
-- It reads the last drawn position first, and the locks second. A transaction that drew a position up to the last one
-- then has a lock below its position, or has ended. The result is a committed event, because a server that has this
-- event never draws its position again.
--
-- The exception is a position at which versions halt for a switch. One version has stored it, and the other must reach
-- it even if it has no event, such as an archived one.
create or replace function event_horizon() returns bigint
    language plpgsql volatile set search_path from current set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    newest bigint;
    first_open bigint;
    last_event bigint;
begin
    newest := coalesce(pg_sequence_last_value('event_position'), 0);
    -- classid is the upper half of the lock's number. Its lower 16 bits are part of a position, and the others identify
    -- this schema.
    select min((l.classid::bigint & 65535) << 32 | l.objid::bigint) into first_open
      from pg_locks l
     where l.locktype = 'advisory' and l.objsubid = 1
       and l.database = (select d.oid from pg_database d where d.datname = current_database())
       and l.classid::bigint >> 16 = 'event_position'::regclass::oid::bigint & 32767;
    newest := least(newest, first_open);
    last_event := coalesce((select e.position from event e where e.position <= newest order by e.position desc limit 1), 0);
    if last_event = newest then
        return last_event;
    end if;
    return greatest(last_event, (select max(p.halts_at) from event_projection p where p.halts_at <= newest));
end $$;

-- Raises each sequence that is behind its table, and returns the names of these sequences. It never lowers one.
--
-- It reads only rows above each sequence, so deleted rows cost nothing. "scheduled" has no index for its sequence, and
-- is read whole only if its last row is ahead. A locked table is left for the next call: nobody can add to it meanwhile.
create function store_raise_sequences() returns setof text
    language plpgsql volatile
    set enable_seqscan = off set enable_bitmapscan = off set jit = off set lock_timeout = 0 as $$
declare
    counter regclass;
    highest text;
    drawn bigint;
    needed bigint;
begin
    for counter, highest in
        select ('outbox_id_' || n::text)::regclass, 'select max(id) from outbox where id > $1 and lane = ' || n::text
          from generate_series(0, 63) n
        union all
        select 'event_position', 'select greatest((select max(position) from event where position > $1),
                                                  (select max(position) from event_projection))'
        union all
        select pg_get_serial_sequence('unhandled', 'id')::regclass, 'select max(id) from unhandled where id > $1'
        union all
        select pg_get_serial_sequence('scheduled', 'seq')::regclass, $query$
               select max(seq) from scheduled
                where $1 < (select seq from scheduled where due_at > case when $1 = 0 then '-infinity' else now() end
                             order by due_at desc, seq desc limit 1)$query$
    loop
        begin
            set local lock_timeout to '100ms';
            drawn := coalesce(pg_sequence_last_value(counter), 0);
            execute highest into needed using drawn;
        exception when lock_not_available then
            continue;
        end;
        continue when needed is null or needed <= drawn;
        -- Another session may have raised the sequence and drawn from it meanwhile.
        set local lock_timeout to 0;
        perform pg_advisory_xact_lock(hashtext('tidings sequences'), 'outbox'::regclass::oid::int);
        -- After "restart with", a sequence shows its value only when one is drawn.
        if needed > coalesce(pg_sequence_last_value(counter), nextval(counter)) then
            perform setval(counter, needed);
            return next counter::text;
        end if;
    end loop;
end $$;

-- A service may only draw from the sequences, so the function runs with the rights of their owner. It gets the same
-- protection and the same grants as inbox_add_day.
do $$
declare
    allowed text;
begin
    execute format('alter function store_raise_sequences() owner to %s',
                   (select relowner::regrole from pg_class where oid = 'outbox'::regclass));
    execute format('alter function store_raise_sequences() security definer set search_path = %I, pg_temp', current_schema());
    revoke all on function store_raise_sequences() from public;
    for allowed in
        select case when a.grantee = 0 then 'public' else a.grantee::regrole::text end
          from pg_proc p, aclexplode(p.proacl) a where p.oid = 'inbox_add_day(date, int)'::regprocedure
    loop
        execute format('grant execute on function store_raise_sequences() to %s', allowed);
    end loop;
end $$;

-- Does the work of inbox_forget_rest for at most 10,000 rows of each table, so that it ends within a timeout.
create function inbox_forget_some(retention_ms bigint) returns int
    language plpgsql volatile set search_path from current set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    untimed int;
    others int;
    -- A variable, because a comparison with a volatile function cannot use an index.
    until constant timestamptz := clock_timestamp() - retention_ms * interval '1 ms';
    horizon constant timestamptz := (select forgotten_before from inbox_horizon where singleton);
begin
    delete from inbox_untimed
     where ctid = any(array(select u.ctid from inbox_untimed u where u.handled_at < until order by u.handled_at limit 10000));
    get diagnostics untimed = row_count;
    delete from inbox_rest
     where ctid = any(array(select r.ctid from inbox_rest r where r.handled_at < until and r.time < horizon
                             order by r.handled_at limit 10000));
    get diagnostics others = row_count;
    return untimed + others;
end $$;

create or replace function store_version() returns int language sql immutable as 'select 16';

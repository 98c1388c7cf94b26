-- Sagas and their participants.

-- One row for each saga. The transaction that advances a saga locks its row.
create table saga (
    -- Rises with the time of the start, as far as clocks agree. Lists are sorted by it.
    id             uuid        primary key,
    name           text        not null,
    version        int         not null,
    -- The business key.
    key            text        not null,
    status         text        not null
                   check (status in ('RUNNING', 'COMPENSATING', 'COMPLETED', 'COMPENSATED', 'CANCELLED', 'STUCK')),
    reason         text,
    state          jsonb       not null,
    -- The steps. The view saga_step shows them as rows.
    progress       jsonb       not null,
    -- When Tidings advances the saga without a message.
    due_at         timestamptz,
    -- The pending request of a person or of another service.
    request        text        check (request in ('CANCEL', 'RESUME', 'SKIP', 'RETRY')),
    request_reason text,
    correlation_id text        not null,
    revision       bigint      not null default 0,
    -- Failures in a row when the saga was due, with the time and the reason of the last one.
    failures       int         not null default 0,
    failed_at      timestamptz,
    failure        text,
    begun_at       timestamptz not null default clock_timestamp(),
    changed_at     timestamptz not null default clock_timestamp(),
    unique (name, key),
    check ((request is null) = (request_reason is null))
) with (
    fillfactor = 80,
    autovacuum_vacuum_scale_factor = 0.01,
    autovacuum_vacuum_threshold = 5000,
    autovacuum_vacuum_cost_delay = 0
);

-- Finds due sagas of a definition.
create index saga_due on saga (name, version, due_at) where due_at is not null;
-- Finds sagas of a definition that have not ended.
create index saga_unended on saga (name, version, id) where status in ('RUNNING', 'COMPENSATING', 'STUCK');

-- Lists sagas that did not go as planned. The others, which are most, cost nothing here.
create index saga_aside on saga (status, id) where status in ('COMPENSATING', 'COMPENSATED', 'CANCELLED', 'STUCK');

-- Finds a saga's command that waits in the outbox. The index omits events, which can be many.
create index outbox_command on outbox (message_id, source) where must_route;

-- The steps that each saga has reached, for people. Tidings stores them in the saga's row.
create view saga_step as
    select s.id as saga, s.name as saga_name, s.key as saga_key, step.*
      from saga s
     cross join lateral jsonb_to_recordset(s.progress -> 'steps')
                as step(name text, phase text, commands int, unanswered int, round int, uncertain boolean, done boolean,
                        sent_at timestamptz, waiting_for text, wake_at timestamptz, extended boolean);

-- The log of each saga.
create table saga_transition (
    -- Without a foreign key, because the function that adds this row has just written the saga.
    saga        uuid        not null,
    revision    bigint      not null,
    at          timestamptz not null default clock_timestamp(),
    cause       text        not null,
    cause_id    text,
    from_status text,
    to_status   text        not null,
    steps       text        not null,
    -- The members of the state that have changed, with their new values.
    changed     jsonb,
    primary key (saga, revision)
);

-- The answers that this participant has given for a step. A repeated command gets the same answer.
create table saga_participation (
    saga         text        not null,
    step         text        not null,
    begun        boolean     not null default false,
    done_type    text,
    done         jsonb,
    undone_type  text,
    undone       jsonb,
    round        int         not null default 0,
    primary key (saga, step)
);

-- Stores a new saga, with a first line in its log if there is a cause. Returns false if this name and key exist
-- already.
create function saga_begin(
    new_id uuid, new_name text, new_version int, new_key text, new_status text, new_reason text, new_state jsonb,
    new_progress jsonb, new_due timestamptz, new_correlation text, cause text, cause_id text, steps text) returns boolean
    language plpgsql volatile set search_path from current as $$
begin
    insert into saga (id, name, version, key, status, reason, state, progress, due_at, correlation_id)
    values (new_id, new_name, new_version, new_key, new_status, new_reason, new_state, new_progress, new_due, new_correlation)
        on conflict (name, key) do nothing;
    if not found then
        return false;
    end if;
    if cause is not null then
        insert into saga_transition (saga, revision, cause, cause_id, to_status, steps)
        values (new_id, 0, cause, cause_id, new_status, steps);
    end if;
    return true;
end $$;

-- Stores a saga that this transaction has locked, with a line in its log if there is a cause. Returns false if its
-- revision has changed.
--
-- A request that is not applied stays, and makes the saga due. An earlier due_at in the future also stays: a needless
-- check costs less than a change of every index.
create function saga_change(
    changed_id uuid, read_revision bigint, heard boolean, new_status text, new_reason text, new_state jsonb, new_progress jsonb,
    new_due timestamptz, cause text, cause_id text, from_status text, steps text) returns boolean
    language plpgsql volatile set search_path from current as $$
declare
    before_state jsonb;
begin
    update saga s
       set status = new_status, reason = new_reason, state = new_state, progress = new_progress,
           due_at = case when s.request is not null and not heard then clock_timestamp()
                         when s.due_at > clock_timestamp() and s.due_at < new_due then s.due_at
                         else new_due end,
           request = case when not heard then s.request end, request_reason = case when not heard then s.request_reason end,
           revision = s.revision + 1, changed_at = clock_timestamp(), failures = 0, failed_at = null, failure = null
      from saga before
     where s.id = changed_id and s.revision = read_revision and before.id = s.id
 returning before.state into before_state;
    if not found then
        return false;
    end if;
    if cause is not null then
        insert into saga_transition (saga, revision, cause, cause_id, from_status, to_status, steps, changed)
        values (changed_id, read_revision + 1, cause, cause_id, from_status, new_status, steps,
                case when before_state <> new_state then
                    (select jsonb_object_agg(n.key, n.value) from jsonb_each(new_state) n
                      where before_state -> n.key is distinct from n.value) end);
    end if;
    return true;
end $$;

-- Locks the entry of a participant until the transaction ends, even if there is no entry yet. The query is a statement
-- of its own, so it sees what the previous holder of the lock has committed.
create function lock_participation(of_saga text, of_step text) returns setof saga_participation
    language plpgsql volatile set search_path from current as $$
begin
    perform pg_advisory_xact_lock(
        hashtextextended('saga_participation'::regclass::oid::text || ' ' || of_step || ' ' || of_saga, 0));
    return query select * from saga_participation p where p.saga = of_saga and p.step = of_step;
end $$;

-- Returns a saga by its id, and locks it until the transaction ends.
create function saga_lock(of_id uuid, skips_locked boolean) returns setof saga
    language plpgsql volatile set search_path from current as $$
begin
    if skips_locked then
        return query select * from saga s where s.id = of_id for update skip locked;
    else
        return query select * from saga s where s.id = of_id for update;
    end if;
end $$;

-- Returns a saga by its name and key.
create function saga_find(of_name text, of_key text) returns setof saga
    language plpgsql stable set search_path from current as $$
begin
    return query select * from saga s where s.name = of_name and s.key = of_key;
end $$;

-- Returns a saga by its id.
create function saga_find(of_id uuid) returns setof saga
    language plpgsql stable set search_path from current as $$
begin
    return query select * from saga s where s.id = of_id;
end $$;

-- Returns the sagas of these definitions that are due first. from_due skips earlier ones, as in scheduled_move.
create function saga_next(names text[], versions int[], from_due timestamptz, row_limit int)
    returns table (id uuid, due_at timestamptz)
    language plpgsql stable set search_path from current as $$
#variable_conflict use_column
begin
    return query
    select first.id, first.due_at
      from unnest(names, versions) d(name, version)
     cross join lateral (select each.id, each.due_at from saga each
                          where each.name = d.name and each.version = d.version and each.due_at >= from_due
                          order by each.due_at limit row_limit) first
     order by first.due_at limit row_limit;
end $$;

-- Records a failure, and postpones the saga. The pause doubles with each failure in a row, up to 64 times. Nothing
-- changes if another transaction has locked the saga.
create function saga_put_off(of_id uuid, pause_ms bigint, why text) returns void
    language plpgsql volatile set search_path from current as $$
begin
    perform saga_lock(of_id, true);
    if found then
        -- coalesce keeps the planner from using the index on due_at instead of the key.
        update saga s
           set due_at = clock_timestamp() + pause_ms * (1 << least(s.failures, 6)) * interval '1 ms',
               failures = s.failures + 1, failed_at = clock_timestamp(), failure = why
         where s.id = of_id and coalesce(s.due_at, 'infinity') <> 'infinity';
    end if;
end $$;

-- Returns whether a command is still in the outbox.
create function saga_may_wait(of_source text, of_id text) returns boolean
    language plpgsql stable set search_path from current as $$
begin
    return exists (select from outbox o where o.must_route and o.source = of_source and o.message_id = of_id);
end $$;

create or replace function store_version() returns int language sql immutable as 'select 5';

-- Functions that do the same work with fewer statements, or on fewer rows. Instances of earlier releases keep theirs.

-- Raises an error, so that a commit which was sent with the statement does not run.
create function store_fail(why text) returns boolean language plpgsql volatile as $$
begin
    raise exception '%', why;
end $$;

-- Returns the sagas with these ids that no other transaction has locked, and locks them until the transaction ends.
create function saga_lock_free(ids uuid[]) returns setof saga
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
begin
    return query select * from saga s where s.id = any(ids) for update skip locked;
end $$;

-- --

-- SECTION relay

-- --

-- SECTION timers

-- --

-- SECTION size

-- --

create or replace function store_version() returns int language sql immutable as 'select 20';

-- The keys of personal data.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

-- One key for each person. Nobody can read the personal data about somebody whose row is deleted. A master key, which
-- is not in the database, encrypts each key.
create table personal_key (
    person     text not null,
    id         uuid not null,
    -- The name of the master key.
    master     text not null,
    wrapped    text not null,
    created_at timestamptz not null default clock_timestamp(),
    PRIMARY KEY (person),
    UNIQUE (id)
);

-- Finds the names of all master keys that are in use.
CREATE INDEX personal_key_master ON personal_key (master);

-- Deletes the key of a person, and appends an event that tells projections. Returns false if there is no key.
create function personal_key_erase(of_person text)
    returns boolean
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
declare
    event_id constant text := gen_random_uuid();
begin
    insert into archive_erasure (subject) values (of_person)
        on conflict (subject) do update set erased_at = excluded.erased_at, done_until = excluded.done_until;
    delete from personal_key k where k.person = of_person;
    if not found then
        return false;
    end if;
    perform event_append(
        null, 'tidings-person', of_person, -1, array[event_id], array['urn:tidings:erasure'], array['tidings.person-erased'],
        array['urn:tidings:schema:tidings.person-erased:1.0.0'], array[clock_timestamp()], array[event_id], array[null::text],
        array[json_build_object('person', of_person)::text]);
    return true;
end $$;

-- Returns the names of all master keys. Each name is one look-up in the index.
create function personal_key_masters()
    returns SETOF text
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
declare
    name text;
begin
    loop
        select min(k.master) into name from personal_key k where k.master > coalesce(name, '');
        exit when name is null;
        return next name;
    end loop;
end $$;

-- Returns the key of a person, and creates it if there is none. If another transaction creates the same key, the insert
-- waits, and the next look finds that key.
create function personal_key_of(of_person text, new_id uuid, new_master text, new_wrapped text, OUT id uuid,
        OUT master text, OUT wrapped text)
    returns record
    language plpgsql
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
#variable_conflict use_column
begin
    loop
        select k.id, k.master, k.wrapped into id, master, wrapped from personal_key k where k.person = of_person;
        exit when found;
        insert into personal_key (person, id, master, wrapped) values (of_person, new_id, new_master, new_wrapped)
            on conflict do nothing;
    end loop;
end $$;

-- Returns keys by their ids.
create function personal_keys(ids uuid[])
    returns TABLE(id uuid, person text, master text, wrapped text)
    language plpgsql stable
    set search_path = tidings set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off
        set enable_hashjoin = off set jit = off
as $$
begin
    return query select k.id, k.person, k.master, k.wrapped from personal_key k where k.id = any(ids);
end $$;

-- Keys for personal data.

-- One key for each person. Nobody can read the personal data about somebody whose row is deleted. A master key, which
-- is not in the database, encrypts each key.
create table personal_key (
    person     text        not null primary key,
    id         uuid        not null unique,
    -- The name of the master key.
    master     text        not null,
    wrapped    text        not null,
    created_at timestamptz not null default clock_timestamp()
);

-- Finds the names of all master keys that are in use.
create index personal_key_master on personal_key (master);

-- Returns the key of a person, and creates it if there is none. If another transaction creates the same key, the insert
-- waits, and the next look finds that key.
create function personal_key_of(
    of_person text, new_id uuid, new_master text, new_wrapped text, out id uuid, out master text, out wrapped text)
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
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
create function personal_keys(ids uuid[]) returns table (id uuid, person text, master text, wrapped text)
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
begin
    return query select k.id, k.person, k.master, k.wrapped from personal_key k where k.id = any(ids);
end $$;

-- Returns the names of all master keys. Each name is one look-up in the index.
create function personal_key_masters() returns setof text
    language plpgsql stable set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
declare
    name text;
begin
    loop
        select min(k.master) into name from personal_key k where k.master > coalesce(name, '');
        exit when name is null;
        return next name;
    end loop;
end $$;

-- Deletes the key of a person, and appends an event that tells projections. Returns false if there is no key.
create function personal_key_erase(of_person text) returns boolean
    language plpgsql volatile set search_path from current
    set enable_seqscan = off set enable_bitmapscan = off set enable_mergejoin = off set enable_hashjoin = off set jit = off as $$
declare
    event_id constant text := gen_random_uuid();
begin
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

create or replace function store_version() returns int language sql immutable as 'select 14';

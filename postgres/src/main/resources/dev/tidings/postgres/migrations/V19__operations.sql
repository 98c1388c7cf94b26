-- What operators do, and what services tell them about themselves.

-- A row commits with the change that it records. It holds no body of a message.
create table audit (
    id    bigint      generated always as identity primary key,
    at    timestamptz not null default clock_timestamp(),
    who   text        not null,
    what  text        not null,
    about text        not null,
    why   text        not null,
    count bigint      not null
);

-- SECTION jobs (replace this line)

-- END
-- SECTION parts (replace this line)

-- END
-- SECTION catalogue (replace this line)

-- END
-- SECTION failed (replace this line)

-- END
-- SECTION story (replace this line)

-- END

create or replace function store_version() returns int language sql immutable as 'select 19';

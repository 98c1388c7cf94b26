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
-- What the services of this schema consist of. Each running instance writes its rows at its start and renews seen_at
-- every minute, so the rows of all versions stand side by side. A running instance deletes rows that nobody has renewed
-- for 30 days. A lasting queue stays, with its last bindings, until a person retires it: it still gets messages.

create table service_queue (
    source     text        not null,
    queue      text        not null,
    -- The saga whose start events or replies the queue holds.
    saga       text,
    -- False for a broadcast: each instance has a temporary queue, whose name begins with this one.
    is_lasting boolean     not null,
    seen_at    timestamptz not null default clock_timestamp(),
    primary key (source, queue)
);

-- The messages that a queue gets. The type is empty for a pattern; exchange and routing key are empty for a reply.
create table service_binding (
    source      text        not null,
    queue       text        not null,
    type        text        not null,
    exchange    text        not null,
    routing_key text        not null,
    seen_at     timestamptz not null default clock_timestamp(),
    primary key (source, queue, type, exchange, routing_key)
);

create table service_publication (
    source      text        not null,
    type        text        not null,
    -- event, command or reply. A reply has neither exchange nor routing key.
    kind        text        not null,
    exchange    text        not null,
    routing_key text        not null,
    -- Whether an instance has published the type. Otherwise the service only declares it.
    is_observed boolean     not null,
    seen_at     timestamptz not null default clock_timestamp(),
    primary key (source, type)
);

create table service_saga_step (
    saga           text        not null,
    version        int         not null,
    -- The order of the definition, from 0.
    position       int         not null,
    step           text        not null,
    -- The length of the longest chain of steps before this one. Steps of one stage can run at the same time.
    stage          int         not null,
    -- The types of the commands. A local step has neither.
    command        text,
    compensation   text,
    is_conditional boolean     not null,
    seen_at        timestamptz not null default clock_timestamp(),
    primary key (saga, version, position)
);

-- END
-- SECTION catalogue (replace this line)

-- END
-- SECTION failed (replace this line)

-- END
-- SECTION story (replace this line)

-- END

create or replace function store_version() returns int language sql immutable as 'select 19';

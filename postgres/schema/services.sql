-- The queues, types and sagas that services declare.
-- Generated for reading, from a migrated database. Do not run or edit it: see docs/reference/tables.md.

create table announcement (
    application text not null,
    queue       text not null,
    type        text not null,
    version     text not null,
    contract    text not null,
    since       timestamptz not null,
    PRIMARY KEY (application, queue, type)
);

-- The messages that a queue gets. The type is empty for a pattern; exchange and routing key are empty for a reply.
create table service_binding (
    source      text not null,
    queue       text not null,
    type        text not null,
    exchange    text not null,
    routing_key text not null,
    seen_at     timestamptz not null default clock_timestamp(),
    PRIMARY KEY (source, queue, type, exchange, routing_key)
);

create table service_publication (
    source      text not null,
    type        text not null,
    -- event, command or reply. A reply has neither exchange nor routing key.
    kind        text not null,
    exchange    text not null,
    routing_key text not null,
    -- Whether an instance has published the type. Otherwise the service only declares it.
    is_observed boolean not null,
    seen_at     timestamptz not null default clock_timestamp(),
    PRIMARY KEY (source, type)
);

create table service_queue (
    source     text not null,
    queue      text not null,
    -- The saga whose start events or replies the queue holds.
    saga       text,
    -- False for a broadcast: each instance has a temporary queue, whose name begins with this one.
    is_lasting boolean not null,
    seen_at    timestamptz not null default clock_timestamp(),
    PRIMARY KEY (source, queue)
);

create table service_saga_step (
    saga           text not null,
    version        integer not null,
    -- The order of the definition, from 0.
    position       integer not null,
    step           text not null,
    -- The length of the longest chain of steps before this one. Steps of one stage can run at the same time.
    stage          integer not null,
    -- The types of the commands. A local step has neither.
    command        text,
    compensation   text,
    is_conditional boolean not null,
    seen_at        timestamptz not null default clock_timestamp(),
    PRIMARY KEY (saga, version, "position")
);

-- Functions that do the same work with fewer statements, or on fewer rows. Instances of earlier releases keep theirs.

-- SECTION writes

-- --

-- SECTION relay

-- --

-- SECTION timers

-- --

-- SECTION size

-- --

create or replace function store_version() returns int language sql immutable as 'select 20';

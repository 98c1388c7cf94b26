create table account (
    number      bigint generated always as identity primary key,
    customer_id text not null,
    email       text not null
);

create table purchase_order (
    id         uuid primary key,
    product    text   not null,
    cents      bigint not null check (cents > 0),
    paid_cents bigint not null,
    version    bigint not null
);

package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.postgres.Migrations;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The schemas and tables with which each {@link DatabaseStage} begins. */
final class BenchTables {
    /** Same columns and settings as Tidings' outbox, but with an ascending id instead of lanes. */
    private static final String BARE = """
        create schema bare;
        create table bare.outbox (like tidings.outbox including defaults including storage);
        alter table bare.outbox alter column id add generated always as identity, add primary key (id),
            alter column body set storage external;
        alter table bare.outbox set (
            autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000,
            autovacuum_vacuum_insert_scale_factor = 0, autovacuum_vacuum_insert_threshold = 50000,
            autovacuum_analyze_scale_factor = 0, autovacuum_analyze_threshold = 50000,
            autovacuum_vacuum_cost_delay = 0);
        create sequence bare.event_position;
        create table bare.event (like tidings.event including defaults including indexes)""";

    /** Like a saga's row, it has free space for updates. */
    private static final String PROGRESS = """
        create table bench.progress (
            order_id uuid primary key, product text not null, quantity int not null, charge text not null,
            step int not null) with (fillfactor = 80)""";

    /** The tables of Eventuate's own script that its sagas use. */
    private static final String EVENTUATE_TABLES = """
        create schema eventuate;
        create table eventuate.saga_instance (
            saga_type varchar(100), saga_id varchar(100), state_name varchar(100) not null, last_request_id varchar(100),
            end_state boolean, compensating boolean, failed boolean, saga_data_type varchar(1000) not null,
            saga_data_json varchar(1000) not null, primary key (saga_type, saga_id));
        create table eventuate.saga_instance_participants (
            saga_type varchar(100), saga_id varchar(100), destination varchar(100), resource varchar(100),
            primary key (saga_type, saga_id, destination, resource));
        create table eventuate.saga_lock_table (
            target varchar(100) primary key, saga_type varchar(100) not null, saga_id varchar(100) not null);
        create table eventuate.saga_stash_table (
            message_id varchar(100) primary key, target varchar(100) not null, saga_type varchar(100) not null,
            saga_id varchar(100) not null, message_headers varchar(1000) not null, message_payload varchar(1000) not null);
        create table eventuate.received_messages (
            consumer_id varchar(1000), message_id varchar(1000), creation_time bigint, primary key (consumer_id, message_id))""";

    /** Function for ids that rise with time, like those of Tidings. PostgreSQL has one since version 18. */
    private static final String RISING_ID = """
        create schema bench;
        create function bench.rising_id() returns text language sql volatile as $$ select uuidv7()::text $$""";

    private static final String RISING_ID_BEFORE_18 = """
        create schema bench;
        create function bench.rising_id() returns text language sql volatile as $$
            select lpad(to_hex((extract(epoch from clock_timestamp()) * 1000000)::bigint), 16, '0') || gen_random_uuid()::text $$""";

    private static final String ACCOUNT = """
        create table bench.account (id int primary key, balance bigint not null);
        insert into bench.account select i, 0 from generate_series(1, %d) i""".formatted(Schemas.ACCOUNTS);

    static final List<String> SCHEMAS = List.of(
            Schemas.SCHEMA,
            Schemas.READER,
            Schemas.PREVIOUS + Schemas.SCHEMA,
            Schemas.PREVIOUS + Schemas.READER,
            "bare",
            "bench",
            Schemas.EVENTUATE,
            Schemas.GRUELBOX,
            Schemas.AXON);

    private BenchTables() {}

    static void create(DatabaseStage database) throws SQLException {
        database.execute(
                Integer.parseInt(database.text("show server_version_num")) >= 180_000
                        ? RISING_ID
                        : RISING_ID_BEFORE_18);
        database.execute(Migrations.script(Schemas.SCHEMA));
        database.execute(Migrations.script(Schemas.READER));
        database.execute(BARE);
        database.execute(ACCOUNT);
        database.execute(PROGRESS);
        database.execute(EVENTUATE_TABLES);
        for (var peer : List.of(Schemas.GRUELBOX, Schemas.AXON)) database.execute("create schema " + peer);
        for (var schema : List.of(Schemas.SCHEMA, Schemas.READER)) database.addToday(schema);
    }

    /** Runs the release's own migrations, so that it neither pays for newer tables nor gains from newer functions. */
    static void createForRelease(DatabaseStage database, String classPath) throws SQLException, IOException {
        for (var schema : List.of(Schemas.SCHEMA, Schemas.READER)) {
            database.execute(scriptOfRelease(classPath, Migrations.class, Schemas.PREVIOUS + schema));
            database.addToday(Schemas.PREVIOUS + schema);
        }
    }

    /** Calls the method {@code script} of the release's own version of a class. */
    static String scriptOfRelease(String classPath, Class<?> owner, String schema) throws IOException {
        var jars = new ArrayList<URL>();
        for (var entry : classPath.split(File.pathSeparator, -1))
            jars.add(Path.of(entry).toUri().toURL());
        try (var release = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            return (String) release.loadClass(owner.getName())
                    .getMethod("script", String.class)
                    .invoke(null, schema);
        } catch (ReflectiveOperationException e) {
            throw new BenchException("The release of --previous cannot create its tables: " + e);
        }
    }
}

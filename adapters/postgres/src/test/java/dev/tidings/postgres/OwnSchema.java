package dev.tidings.postgres;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.contract.store.StoreFixture;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/** A schema with tables on a shared server, for one test or for a class that empties them after each test. */
final class OwnSchema implements StoreFixture, AutoCloseable {

    private static final String EMPTY = """
        do $$
        declare
            t record;
        begin
            for t in select c.oid::regclass as name, c.relname ~ '^inbox_\\d{8}$' as is_day
                       from pg_class c
                      where c.relnamespace = '{schema}'::regnamespace and c.relkind in ('r', 'p')
                        and c.relname not in ('outbox_lane', 'inbox_horizon') loop
                execute format(case when t.is_day then 'drop table %s' else 'delete from %s' end, t.name);
            end loop;
        end $$;
        update {schema}.outbox_lane set owner = null, epoch = 0, expires_at = '-infinity' where epoch > 0;
        update {schema}.inbox_horizon set forgotten_before = '-infinity'""";

    private static final AtomicInteger number = new AtomicInteger();

    private final DataSource maker;
    private final DataSource stores;
    private final DataSource cases;
    private final String name;
    private UnaryOperator<PostgresStore> change = UnaryOperator.identity();

    private OwnSchema(DataSource maker, DataSource stores, DataSource cases, String name) {
        this.maker = maker;
        this.stores = stores;
        this.cases = cases;
        this.name = name;
    }

    static OwnSchema in(DataSource dataSource) throws SQLException {
        return in(dataSource, dataSource, dataSource);
    }

    /**
     * @param maker connections that create and drop the tables
     * @param stores connections of the stores
     * @param cases connections of the test cases' own transactions
     */
    static OwnSchema in(DataSource maker, DataSource stores, DataSource cases) throws SQLException {
        var schema = named(maker, stores, cases);
        schema.migrate();
        return schema;
    }

    /** Returns a schema without tables. */
    static OwnSchema named(DataSource maker, DataSource stores, DataSource cases) {
        return new OwnSchema(maker, stores, cases, "contract_" + number.incrementAndGet());
    }

    void migrate() throws SQLException {
        execute(Migrations.script(name));
    }

    /** Empties all tables, but does not reset sequences. This is ten times faster than a new schema. */
    void empty() throws SQLException {
        execute(EMPTY);
    }

    /** Applies this change to each store. */
    OwnSchema with(UnaryOperator<PostgresStore> change) {
        this.change = change;
        return this;
    }

    String name() {
        return name;
    }

    static HikariDataSource pool(String jdbcUrl, String user, String password) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(jdbcUrl);
        pool.setUsername(user);
        pool.setPassword(password);
        pool.setMaximumPoolSize(10);
        return pool;
    }

    @Override
    public Store store() {
        return change.apply(PostgresStore.of(stores, name));
    }

    @Override
    public DataSource dataSource() {
        return cases;
    }

    @Override
    public void close() throws SQLException {
        execute("drop schema " + name + " cascade");
    }

    void execute(String sql) throws SQLException {
        try (var connection = maker.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql.replace("{schema}", name));
        }
    }

    String text(String sql) throws SQLException {
        try (var connection = maker.getConnection();
                var statement = connection.createStatement();
                var row = statement.executeQuery(sql.replace("{schema}", name))) {
            row.next();
            return row.getString(1);
        }
    }
}

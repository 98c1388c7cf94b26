package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.internal.process.Watchdog;
import dev.tidings.testkit.rabbit.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * A new database for the tests of one class, with a table {@code berth} that is empty before each test. All classes
 * share one server, which ends with the JVM. A test can stop it and start it again on the same port.
 */
public final class Database implements BeforeAllCallback, BeforeEachCallback {

    private static final Path DIRECTORY = temporaryDirectory();
    private static final int PORT = FreePort.take();

    /** Selects the statements that drop the databases of earlier classes, and then their roles. */
    private static final String DROP_LEFTOVERS = """
        select format('drop database %I with (force)', datname) from pg_database where datdba = current_user::regrole
        union
        select 'drop role ' || roleid::regrole from pg_auth_members where member = current_user::regrole and admin_option
        order by 1""";

    private static volatile EmbeddedDatabase server = startServer();
    private static boolean running = true;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.close();
            FileSystemUtils.deleteRecursively(DIRECTORY.toFile());
        }));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        start();
        var maintenance = JdbcClient.create(new DriverManagerDataSource(
                "jdbc:postgresql://127.0.0.1:" + PORT + "/postgres", server.user(), server.password()));
        for (var drop : maintenance
                .sql(DROP_LEFTOVERS)
                .query((row, number) -> row.getString(1))
                .list()) maintenance.sql(drop).update();
        maintenance.sql("create database tidings").update();
        outside().sql("create table berth (ship text not null)").update();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        start(); // a failed test may have left it stopped
        outside().sql("truncate berth").update();
    }

    public void stop() {
        running = false;
        server.close();
    }

    public void start() {
        if (running) return;
        running = true;
        server = startServer();
    }

    /** Creates roles with the password 'hush'. The owner of the database becomes a member of each. */
    public void createRoles(String... names) throws Exception {
        var user = server.user();
        stop();
        inSingleUserMode("alter role " + user + " createrole;\n");
        start();
        for (var name : names) {
            run("create role " + name + " login password 'hush'");
            run("grant " + name + " to " + user);
        }
    }

    /** Runs SQL as a superuser, which is possible only while the server is down. */
    private void inSingleUserMode(String sql) throws Exception {
        var words = new ArrayList<String>();
        if ("root".equals(System.getProperty("user.name"))) words.addAll(List.of("unshare", "-U"));
        var lastStart = Files.readString(DIRECTORY.resolve("data/postmaster.opts")); // the program, then quoted options
        words.add(lastStart.substring(0, lastStart.indexOf(" \"")));
        words.addAll(List.of("--single", "-D", DIRECTORY.resolve("data").toString(), "postgres"));
        var process = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectInput(Files.writeString(DIRECTORY.resolve("statement.sql"), sql)
                        .toFile())
                .redirectOutput(DIRECTORY.resolve("single-user.log").toFile())
                .start();
        assertThat(process.waitFor()).isZero();
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("tidings-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static EmbeddedDatabase startServer() {
        var started = EmbeddedDatabase.at(DIRECTORY)
                .programs(SharedPrograms.POSTGRESQL)
                .port(PORT)
                .start();
        Watchdog.overPostgres(DIRECTORY.resolve("data"));
        return started;
    }

    /** Returns the committed rows of {@code berth}. */
    public List<String> berths() {
        return outside()
                .sql("select ship from berth order by ship")
                .query((row, number) -> row.getString(1))
                .list();
    }

    public int port() {
        return PORT;
    }

    public String url() {
        return server.jdbcUrl();
    }

    public int deadLetters() {
        return outside()
                .sql("select count(*) from tidings.unhandled where state = 'DEAD'")
                .query(Integer.class)
                .single();
    }

    public void addDeadLetter(String queue) {
        outside().sql("""
            insert into tidings.unhandled (queue, state, source, message_id, time, type, correlation_id, blocks, attempts,
                   ended, first_failure, last_failure, reason, detail, exchange, routing_key, properties, body)
            values (?, 'DEAD', '/ships', 'm1', now(), 'ship.sighted', 'c1', false, 1,
                   1, now(), now(), 'handler-failed', 'no room', 'ship.events', 'ship.sighted', '{"headers":{}}', '{}')""").param(queue).update();
    }

    public void run(String sql) {
        outside().sql(sql).update();
    }

    public int count(String sql) {
        return outside().sql(sql).query(Integer.class).single();
    }

    public List<String> texts(String sql) {
        return outside().sql(sql).query((row, number) -> row.getString(1)).list();
    }

    public String text(String sql) {
        return outside().sql(sql).query(String.class).single();
    }

    public HikariDataSource pool(int connections) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(server.jdbcUrl());
        pool.setUsername(server.user());
        pool.setPassword(server.password());
        pool.setMaximumPoolSize(connections);
        return pool;
    }

    public DataSource another() {
        return new DriverManagerDataSource(server.jdbcUrl(), server.user(), server.password());
    }

    /** Adds this database and a pool of the given size to an application. */
    public ApplicationContextRunner under(ApplicationContextRunner application, int connections) {
        return application
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        TransactionAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        JdbcClientAutoConfiguration.class))
                .withInitializer(context -> new PropertyDefaults()
                        .postProcessEnvironment(context.getEnvironment(), new SpringApplication()))
                .withPropertyValues(
                        "spring.datasource.url=" + server.jdbcUrl(),
                        "spring.datasource.username=" + server.user(),
                        "spring.datasource.password=" + server.password(),
                        "spring.datasource.hikari.maximum-pool-size=" + connections,
                        "spring.datasource.hikari.connection-timeout=5000");
    }

    private JdbcClient outside() {
        return JdbcClient.create(another());
    }
}

package dev.tidings.spring.internal.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.console.Console;
import dev.tidings.console.web.Request;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.User;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.Service;
import dev.tidings.operations.job.Jobs;
import dev.tidings.operations.job.Verb;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.spring.Database;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.TidingsAutoConfiguration;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

class ConsoleStartTest {

    private static final String ON = "tidings.console.enabled=true";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final WebApplicationContextRunner web = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
            .withPropertyValues("spring.application.name=harbour")
            .withBean("broker", Broker.class, harbour.broker()::connect);

    private final WebApplicationContextRunner onlyTheConsole = new WebApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(TidingsAutoConfiguration.class, AllServicesAutoConfiguration.class))
            .withPropertyValues(ON, "tidings.enabled=false", "tidings.console.all-services=true");

    @Test
    void the_dependency_alone_serves_nothing() {
        web.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("tidingsConsoleServlet"));
    }

    @Test
    void without_the_dependency_the_start_names_it() {
        web.withPropertyValues(ON)
                .withClassLoader(new FilteredClassLoader(Console.class))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("dev.tidings:tidings-console"));
    }

    @Test
    void without_a_servlet_container_the_start_names_one() {
        harbour.application()
                .withPropertyValues(ON)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("spring-boot-starter-webmvc"));
    }

    @Test
    void without_tables_the_start_asks_for_a_database() {
        web.withPropertyValues(ON)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("a DataSource"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "path=/",
                "path=tidings",
                "path=/a/../b",
                "path=/tidings/*",
                "operator-role=",
                "logout-path=//elsewhere"
            })
    void a_wrong_value_is_named(String property) {
        web.withPropertyValues(ON, "tidings.console." + property)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("tidings.console." + property.split("=", 2)[0] + " is"));
    }

    @Test
    void an_application_without_tidings_shows_all_services_of_the_named_databases() {
        for (var schema : List.of("tidings", "neighbour"))
            PostgresStore.of(database.another(), schema).migrate();
        var login = (DriverManagerDataSource) database.another();

        onlyTheConsole
                .withPropertyValues(
                        "TIDINGS_DATABASE_URL=" + database.url(),
                        "tidings.broker.postgres.url=" + database.url(),
                        "tidings.broker.postgres.username=" + login.getUsername(),
                        "tidings.broker.postgres.password=" + login.getPassword(),
                        "tidings.database.user=" + login.getUsername(),
                        "tidings.database.password=" + login.getPassword())
                .run(context -> {
                    assertThat(context).doesNotHaveBean(Tidings.class);
                    var console = requireNonNull(
                            context.getBean(ConsoleLifecycle.class).console());
                    var viewer = new User("ada", Role.VIEWER, "secret");
                    var page = console.answer(new Request(
                            "GET", "failed", "", Map.of(), InputStream.nullInputStream(), viewer, Map.of()));
                    assertThat(new String(page.body(), UTF_8)).contains("neighbour");
                });
    }

    @Test
    void all_services_need_a_database_whose_address_can_be_read() {
        onlyTheConsole.run(
                context -> assertThat(context).getFailure().hasStackTraceContaining("Set TIDINGS_DATABASE_URL"));
        onlyTheConsole
                .withPropertyValues(
                        "TIDINGS_DATABASE_URL=" + database.url(), "TIDINGS_DATABASE_URL_2=postgres://a:hush@b/c")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("TIDINGS_DATABASE_URL_2 contains a user")
                        .hasMessageNotContaining("hush"));
    }

    @Test
    void a_bulk_job_continues_at_the_start_without_a_request() throws Exception {
        var source = database.another();
        PostgresStore.of(source, "tidings").migrate();
        database.addDeadLetter("mails.queue");
        var jobs = new Jobs(new Service("tidings", source, "tidings"));
        var job = jobs.count(UUID.randomUUID(), Verb.DISCARD, UnhandledFilter.ALL, "ada");
        jobs.start(job.id(), "ada", "old", ReplayPace.DEFAULT);
        assertThat(database.deadLetters()).isOne();

        web.withPropertyValues(ON)
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .withBean(DataSource.class, () -> source)
                .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source))
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    await().until(() -> database.deadLetters() == 0);
                });
    }
}

package dev.tidings.spring.internal.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.postgres.Migrations;
import dev.tidings.spring.Database;
import dev.tidings.spring.Harbour;
import java.util.List;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;

/** An unusable database is explained in three lines, with a remedy. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("release-large")
class DatabaseFaultsTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @BeforeEach
    void clear() {
        database.run("drop schema if exists tidings cascade");
    }

    @Test
    void a_wrong_password_names_the_properties_to_correct() {
        for (var migrate : List.of("true", "false"))
            application()
                    .withPropertyValues("spring.datasource.password=wrong", "tidings.store.migrate=" + migrate)
                    .run(context -> assertThat(analysis(context)).satisfies(told -> {
                        assertThat(told.getDescription())
                                .startsWith("The database refuses the login: FATAL: password authentication failed")
                                .hasLineCount(1);
                        assertThat(told.getAction())
                                .contains("spring.datasource.password")
                                .hasLineCount(1);
                    }));
    }

    @Test
    void a_database_that_is_down_fails_a_migrating_start(CapturedOutput output) {
        database.stop();
        application()
                .run(context -> assertThat(analysis(context)).satisfies(told -> {
                    assertThat(told.getDescription())
                            .startsWith("The database does not answer: Connection to ")
                            .hasLineCount(1);
                    assertThat(told.getAction())
                            .contains("spring.datasource.url", "tidings.store.migrate=false")
                            .hasLineCount(1);
                }));
        assertThat(output.getAll()).doesNotContain("starting without it");
    }

    @Test
    void without_a_migration_startup_continues_without_the_database(CapturedOutput output) {
        database.run(Migrations.script("tidings"));
        database.stop();
        application().withPropertyValues("tidings.store.migrate=false").run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(output.getAll()).containsOnlyOnce("database not available yet");
        });
    }

    @Test
    void a_pool_that_is_too_small_names_the_size() {
        database.run(Migrations.script("tidings"));
        for (var migrate : List.of("true", "false"))
            database.under(harbour.application(), 1)
                    .withPropertyValues("tidings.store.migrate=" + migrate)
                    .run(context -> assertThat(analysis(context).getDescription()
                                    + analysis(context).getAction())
                            .contains("pool", "two")
                            .hasLineCount(1));
    }

    @Test
    void a_pool_of_one_suffices_with_a_listen_url() {
        database.run(Migrations.script("tidings"));
        database.under(harbour.application(), 1)
                .withPropertyValues("tidings.store.migrate=false", "tidings.store.listen-url=" + database.url())
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void a_database_that_does_not_exist_is_named() {
        application()
                .withPropertyValues("spring.datasource.url=" + database.url() + "_not")
                .run(context -> assertThat(analysis(context).getDescription())
                        .startsWith("The database refuses the login: ")
                        .contains("does not exist"));
    }

    @Test
    void old_tables_name_the_command_for_the_rest() {
        var all = Migrations.script("tidings");
        database.run(all.substring(0, all.indexOf("\n-- V4")) + "\ncommit;\n");

        application()
                .withPropertyValues("tidings.store.migrate=false")
                .run(context -> assertThat(analysis(context).getDescription())
                        .contains(
                                "the tables of migration 3",
                                "tidings schema --schema tidings --after 3",
                                "set tidings.store.migrate to true"));
        application().run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void with_jpa_database_faults_are_explained_too() {
        var jpa = application()
                .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .withPropertyValues("spring.jpa.hibernate.ddl-auto=none"); // otherwise Boot connects to the database
        jpa.withPropertyValues("spring.datasource.password=wrong")
                .run(context -> assertThat(analysis(context).getDescription())
                        .startsWith("The database refuses the login: FATAL: password authentication failed"));
        database.stop();
        for (var migrate : List.of("true", "false"))
            jpa.withPropertyValues("tidings.store.migrate=" + migrate)
                    .run(context -> assertThat(analysis(context).getDescription())
                            .startsWith("The database does not answer: ")
                            .hasLineCount(1));
        jpa.withPropertyValues(
                        "tidings.store.migrate=false",
                        "spring.jpa.database-platform=org.hibernate.dialect.PostgreSQLDialect")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void an_unknown_database_product_is_not_reported_as_down() {
        var unknown = new IllegalStateException(
                "Unable to determine Dialect for Frigate 1.2 (please set 'hibernate.dialect' or register a Dialect resolver)");

        assertThat(new DialectFailureAnalyzer().analyze(unknown)).isNull();
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 4);
    }

    /** Returns the analysis that Boot would print: the first of all registered analyzers. */
    private FailureAnalysis analysis(AssertableApplicationContext context) {
        assertThat(context).hasFailed();
        var failure = requireNonNull(context.getStartupFailure());
        var arguments = ArgumentResolver.of(BeanFactory.class, new DefaultListableBeanFactory())
                .and(Environment.class, new StandardEnvironment());
        var analyzers = SpringFactoriesLoader.forDefaultResourceLocation()
                .load(FailureAnalyzer.class, arguments, FailureHandler.logging(LogFactory.getLog(getClass())));
        for (var analyzer : analyzers) {
            var analysis = analyzer.analyze(failure);
            if (analysis != null) return analysis;
        }
        throw new AssertionError("no analyzer explains this failure", failure);
    }
}

package dev.tidings.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.postgres.Migrations;
import dev.tidings.spring.Database;
import dev.tidings.spring.Harbour;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

/** {@code spring.flyway.init-sqls} chooses the owner of the store's tables, as it does for the application's. */
@Tag("release-large")
class InitSqlTest {

    private static final String OWNERS = """
        select string_agg(owner::regrole::text, ',') from (
            select relowner from pg_class where relnamespace = 'tidings'::regnamespace
            union select proowner from pg_proc where pronamespace = 'tidings'::regnamespace) o(owner)""";

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @BeforeAll
    static void createRoles() throws Exception {
        database.createRoles("shipowner", "heir", "agent");
        database.run("grant shipowner to heir; grant shipowner to agent with inherit false");
        database.run("grant create on database tidings to shipowner");
    }

    @BeforeEach
    void clear() {
        database.run("drop schema if exists tidings cascade");
    }

    @ParameterizedTest
    @ValueSource(strings = {"heir", "agent"})
    void the_role_owns_new_tables_and_their_history(String login) {
        for (int start = 0; start < 2; start++)
            migratingAs(login).run(context -> assertThat(context).hasNotFailed());

        assertThat(database.text(OWNERS)).isEqualTo("shipowner");
        assertThat(database.count("select count(*) from tidings." + FlywayMigration.HISTORY))
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"heir", "agent"})
    void the_role_upgrades_its_tables(String login) {
        database.run("set role shipowner;" + format2());

        migratingAs(login).run(context -> assertThat(context).hasNotFailed());

        assertThat(database.text(OWNERS)).isEqualTo("shipowner");
    }

    @Test
    @Tag("sample")
    void the_role_does_not_stay_in_the_pool() {
        application()
                .run(context -> assertThat(context.getBean(JdbcClient.class)
                                .sql("select current_user")
                                .query(String.class)
                                .single())
                        .isEqualTo("tidings"));

        assertThat(database.text(OWNERS)).isEqualTo("shipowner");
    }

    @Test
    void tables_that_belong_to_the_login_keep_their_owner() {
        database.run(format2());

        application().run(context -> assertThat(context).hasNotFailed());

        assertThat(database.text(OWNERS)).isEqualTo("tidings");
    }

    private ApplicationContextRunner application() {
        return database.under(harbour.application(), 4)
                .withPropertyValues("spring.flyway.init-sqls=set role shipowner");
    }

    private ApplicationContextRunner migratingAs(String login) {
        return application().withPropertyValues("spring.flyway.user=" + login, "spring.flyway.password=hush");
    }

    private static String format2() {
        var script = Migrations.script("tidings");
        return script.substring(0, script.indexOf("\n-- V15__")) + "commit;";
    }
}

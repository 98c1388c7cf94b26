package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.fixtures.store.StoreContract;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import java.lang.reflect.InvocationTargetException;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("release-planted")
@Tag("sample")
class PlantedEventBugsTest {

    /** One bug appears only in a race, and not each time. */
    private static final int MOST_ATTEMPTS = 50;

    private static HikariDataSource pool;

    @BeforeAll
    static void connect() {
        pool = SharedDatabase.pool();
    }

    @AfterAll
    static void disconnect() {
        pool.close();
    }

    private static void run(String name, OwnSchema schema) throws Throwable {
        var contract = new StoreContract() {
            @Override
            public StoreFixture fixture() {
                return schema;
            }
        };
        var method = StoreContract.class.getMethod(name);
        method.setAccessible(true);
        try {
            method.invoke(contract);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_store_contract_finds_a_planted_bug(PlantedEventBug bug) throws Exception {
        Throwable found = null;
        for (int attempt = 0; found == null && attempt < MOST_ATTEMPTS; attempt++) found = hunt(bug);

        assertThat(found).as("not a bug that is planted badly").isNotNull().isNotInstanceOf(SQLException.class);
    }

    /** Most cases append single events, so they would miss a real bug in the append of several. */
    @Test
    void without_a_bug_the_same_cases_pass_on_the_general_append() throws Throwable {
        var finders = Stream.of(PlantedEventBug.values()).map(PlantedEventBug::finder);
        try (var schema = OwnSchema.in(pool)) {
            PlantedEventBug.closeShortCut(schema);
            for (var finder : finders.distinct().toList()) {
                run(finder, schema);
                schema.empty();
            }
        }
    }

    /** @return null if the case passes */
    private static @Nullable Throwable hunt(PlantedEventBug bug) throws SQLException {
        try (var schema = OwnSchema.in(pool)) {
            bug.plant(schema);
            return catchThrowable(() -> run(bug.finder(), schema));
        }
    }
}

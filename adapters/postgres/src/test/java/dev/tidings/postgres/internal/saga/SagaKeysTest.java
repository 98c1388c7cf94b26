package dev.tidings.postgres.internal.saga;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.OrderState;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.saga.Reviews.Approved;
import dev.tidings.postgres.internal.saga.Reviews.Refused;
import dev.tidings.saga.Saga;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An equal key is not the same saga. */
class SagaKeysTest {

    private static final Saga<OrderState> REVIEWED = Reviews.reviewed(Orders.begun(1));

    @RegisterExtension
    final World world = new World();

    private final Reviews reviews = new Reviews(world);

    private static void publish(Tidings tidings, Record event, String extension, String tenant) {
        tidings.publisher().publish(event, PublishOptions.none().extension(extension, tenant));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tenant", "org"})
    void each_tenant_has_its_own_saga_and_only_its_own_approval_counts(String name) {
        var saga = name.equals("tenant") ? REVIEWED : REVIEWED.within(name);
        var orders = world.start(application -> application.saga(saga).propagate(name));
        for (var tenant : List.of("acme", "globex")) publish(orders, new Placed("17", 1, false), name, tenant);
        reviews.awaitOpen(2);

        for (var tenant : List.of("acme", "globex")) publish(orders, new Approved("17", tenant), name, tenant);

        reviews.awaitOpen(0);
        for (var tenant : List.of("acme", "globex"))
            assertThat(requireNonNull(orders.sagas().find("order", "17", tenant))
                            .state())
                    .contains(tenant);
        assertThatThrownBy(() -> orders.sagas().find("order", "17")).hasMessageContaining("Several tenants");
    }

    @Test
    void a_saga_may_wait_for_the_event_of_another_tenant() {
        var orders = world.start(
                application -> application.saga(REVIEWED.acrossTenants()).propagate("tenant"));
        publish(orders, new Placed("17", 1, false), "tenant", "buyer");

        publish(orders, new Approved("17", "seller"), "tenant", "seller");

        assertThat(reviews.end("17")).isEqualTo("COMPLETED seller");
    }

    @Test
    void a_waiting_saga_must_say_whether_another_extension_names_its_tenant() {
        assertThatThrownBy(() ->
                        world.start(application -> application.saga(REVIEWED).propagate("org")))
                .hasMessageContainingAll(".within(\"org\")", ".acrossTenants()");
    }

    @Test
    void a_key_from_before_the_tenants_were_kept_apart_parks_the_start_of_another_tenant() {
        var before = world.start(
                application -> application.saga(REVIEWED.acrossTenants()).propagate("org"));
        publish(before, new Placed("17", 1, false), "org", "acme");
        reviews.awaitOpen(1);
        before.close();
        var orders = world.start(
                application -> application.saga(REVIEWED.within("org")).propagate("org"));

        publish(orders, new Placed("17", 1, false), "org", "globex");

        awaitParked("for another tenant");
    }

    private void awaitParked(String why) {
        await().until(() -> world.deadLetters() == 1);
        assertThat(world.text("select detail from {schema}.unhandled")).contains(why);
    }

    @Test
    void a_new_attempt_after_a_failure_is_parked_and_runs_under_a_key_of_its_own() {
        var orders = world.start(application -> application.saga(REVIEWED));
        var first = orders.publisher().publish(new Placed("17", 1, false));
        orders.publisher().publish(new Refused("17"));
        assertThat(reviews.end("17")).startsWith("COMPENSATED");

        orders.publisher().publish(first.data(), PublishOptions.none().id(first.id()));
        orders.publisher().publish(new Placed("17", 1, true));

        awaitParked("has failed with this key");
        orders.close();
        var byAttempt = REVIEWED.startedBy(Placed.class, placed -> placed.order() + placed.express(), OrderState::of);
        world.start(application -> application.saga(byAttempt))
                .deadLetters()
                .replay(world.count("select id from {schema}.unhandled"));
        await().until(() -> world.count("select count(*) from {schema}.saga") == 2);
    }

    @Test
    void a_double_click_is_skipped_and_other_data_under_a_known_key_is_parked() {
        var orders = world.start(application -> application.saga(REVIEWED));

        for (int quantity : List.of(1, 1, 2)) orders.publisher().publish(new Placed("17", quantity, false));

        awaitParked("other data");
    }

    @Test
    void a_saga_may_want_only_the_first_event_of_each_key() {
        var orders = world.start(application -> application.saga(REVIEWED.skipRepeatedStarts()));

        for (int quantity : List.of(1, 2)) orders.publisher().publish(new Placed("17", quantity, false));

        await().until(() -> world.inboxKeys() == 2);
        assertThat(world.deadLetters()).isZero();
    }
}

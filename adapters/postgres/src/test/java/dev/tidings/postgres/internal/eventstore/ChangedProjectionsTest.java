package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.Tidings;
import dev.tidings.eventstore.EventHandler;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.eventstore.Coins.Added;
import dev.tidings.postgres.internal.eventstore.Coins.Coin;
import dev.tidings.postgres.internal.eventstore.Coins.Spent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** After an edit of its projection, a read model has each event once, or the start is refused. */
class ChangedProjectionsTest {

    @RegisterExtension
    final World world = new World();

    private final SkippingEnvironment time = new SkippingEnvironment();

    private final EventHandler<Coin> note =
            (event, tx) -> world.effect(tx::connection, "" + event.data().cents(), "");

    private Projection named(String name) {
        return Projection.named(name).on(Added.class, note);
    }

    private Tidings start(Projection... projections) {
        return world.start(application -> {
            for (var each : projections) application.project(each);
            return application.types(Coin.class).environment(time);
        });
    }

    private static Tidings apply(Tidings tidings, String projection, Record... coins) {
        long version = Coins.append(tidings, List.of(coins));
        await().until(() -> tidings.events().awaitApplied(projection, Coins.WALLET, version, Duration.ZERO));
        return tidings;
    }

    private List<String> noted() {
        return world.texts("select id from {schema}.effect order by at");
    }

    private void assertRefused(String remedy, Projection... projections) {
        assertThatThrownBy(() -> start(projections))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(remedy);
    }

    @Test
    void a_renamed_projection_is_refused_until_it_names_its_former_name() {
        apply(start(named("sums")), "sums", new Added(1)).close();

        assertRefused(".formerly(\"sums\")", named("balances"));
        assertRefused(".formerly(\"sums\")", named("balances").formerly("smus"));
        apply(start(named("balances").formerly("sums")), "balances", new Added(2))
                .close();
        var tidings = apply(start(named("balances")), "balances", new Added(3));

        assertThat(noted()).containsExactly("1", "2", "3");
        assertThat(tidings.events().projections().list())
                .extracting(ProjectionStatus::name)
                .containsExactly("balances");
    }

    @Test
    void a_rename_works_beside_an_old_instance_which_goes_on_after_a_rollback() {
        var old = apply(start(named("sums")), "sums", new Added(1));
        var renamed = apply(start(named("balances").formerly("sums")), "balances", new Added(2));
        apply(old, "sums", new Added(3));

        renamed.close();
        time.skip(Duration.ofSeconds(31));

        apply(old, "sums", new Added(4));
        assertThat(noted()).containsExactly("1", "2", "3", "4");
    }

    @Test
    void a_new_projection_may_say_that_it_replaces_none() {
        apply(start(named("sums")), "sums", new Added(1)).close();

        apply(start(named("mails").formerly()), "mails", new Added(2));

        assertThat(noted()).containsExactly("1", "1", "2");
    }

    @Test
    void a_projection_that_takes_over_a_handler_is_refused() {
        apply(start(named("sums").on(Spent.class, note)), "sums", new Spent(1)).close();

        assertRefused(
                "takes over a handler of sums",
                named("sums"),
                Projection.named("costs").on(Spent.class, note));
    }

    @Test
    void a_new_version_needs_an_empty_table_of_its_own() {
        var table = world.schema() + ".effect";
        assertRefused(".table(", named("sums"), named("sums").version(2));
        apply(start(named("sums")), "sums", new Added(1)).close();

        assertRefused(".table(", named("sums").version(2));
        assertRefused("has rows", named("sums").version(2).table("sums", table));

        apply(start(named("sums").version(2).ownTarget()), "sums.v2", new Added(2));
    }

    @Test
    void a_live_version_that_has_left_the_code_is_reported() throws Exception {
        apply(start(named("sums")), "sums", new Added(1)).close();
        world.execute("update {schema}.event_projector set expires_at = now() - interval '5 minutes'");

        var tidings = apply(start(named("sums").version(2).ownTarget()), "sums.v2", new Added(2));

        await().untilAsserted(() -> assertThat(tidings.troubles())
                .anyMatch(each ->
                        each.code().equals("projection-stopped") && each.name().equals("sums")));
    }

    @Test
    void another_table_or_number_of_shards_needs_another_version() {
        apply(start(named("sums").table("sums", world.schema() + ".effect")), "sums", new Added(1))
                .close();

        assertRefused("a new version", named("sums").table("sums", "sums_v2"));
        assertRefused("a new version", named("sums").table("sums", "effect").table("counts", "counts_v1"));
        assertRefused("another version", named("sums").shards(2));
    }

    @Test
    void a_handler_for_events_that_have_passed_must_say_that_it_leaves_them_out() {
        apply(start(named("sums")), "sums", new Spent(1), new Added(2)).close();

        assertRefused("onFromNow", named("sums").on(Spent.class, note));
        apply(start(named("sums").onFromNow(Spent.class, note)), "sums", new Spent(3));

        assertThat(noted()).containsExactly("2", "3");
    }

    @Test
    void a_handler_for_a_new_type_needs_no_word_at_any_start() {
        apply(start(named("sums")), "sums", new Added(1)).close();

        for (int cents : List.of(2, 3))
            apply(start(named("sums").on(Spent.class, note)), "sums", new Spent(cents))
                    .close();

        assertThat(noted()).containsExactly("1", "2", "3");
    }

    @Test
    void parked_streams_catch_up_by_themselves_after_an_outage() {
        var isDown = new AtomicBoolean(true);
        var tidings = start(Projection.named("search").retry(Backoff.none()).on(Added.class, (event, tx) -> {
            if (isDown.get()) throw new IllegalStateException("the search server is down");
            world.effect(tx::connection, event.stream().id(), "");
        }));
        for (int product = 0; product < 20; product++)
            tidings.events().append(StreamId.of("product", product), ExpectedVersion.any(), List.of(new Added(1)));
        await().until(() -> world.count("select count(*) from {schema}.event_parked") == 20);

        isDown.set(false);
        time.skip(Duration.ofSeconds(140));

        await().until(() -> world.count("select count(*) from {schema}.event_parked") == 0);
        assertThat(noted()).hasSize(20).doesNotHaveDuplicates();
    }
}

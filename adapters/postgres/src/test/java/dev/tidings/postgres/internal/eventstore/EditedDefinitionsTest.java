package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.Tidings;
import dev.tidings.eventstore.EventHandler;
import dev.tidings.eventstore.Projection;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.eventstore.Coins.Added;
import dev.tidings.postgres.internal.eventstore.Coins.Coin;
import dev.tidings.postgres.internal.eventstore.Coins.Spent;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever a team edits between two runs, the derived data equals a fresh replay, or the start is refused. */
class EditedDefinitionsTest {

    @RegisterExtension
    final World world = new World();

    private final Map<Integer, List<Coin>> tables = new ConcurrentHashMap<>();
    private final List<Coin> events = new ArrayList<>();

    /** @param formerly empty for none */
    private record Code(String name, String formerly, int version, int table, int shards, boolean spends, int fee) {

        /** Makes the edits that belong together only by chance. */
        Code edited(Random random, int run) {
            return switch (random.nextInt(8)) {
                case 0 -> new Code("sums-" + run, "", version, table, shards, spends, fee);
                case 1 -> new Code("sums-" + run, name, version, table, shards, spends, fee);
                case 2 -> new Code(name, formerly, version + 1, table, shards, spends, fee);
                case 3 -> new Code(name, formerly, version + 1, run, shards, true, fee);
                case 4 -> new Code(name, formerly, version, run, shards, spends, fee);
                case 5 -> new Code(name, formerly, version, table, shards + 1, spends, fee);
                case 6 -> new Code(name, formerly, version, table, shards, true, fee);
                default -> new Code(name, formerly, version, table, shards, spends, fee + 1);
            };
        }

        long evolve(long sum, Coin coin) {
            return coin instanceof Spent ? sum - coin.cents() - fee : sum + coin.cents();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, false", "4, false", "5, false"})
    void derived_data_follows_its_events(long seed, boolean onPostgres) throws Exception {
        var random = new Random(seed);
        Store store = onPostgres ? world.postgresStore() : InMemoryStore.create();
        for (int table = 0; table <= 12; table++)
            if (onPostgres) world.execute("create table {schema}.sums_" + table + " ()");
        var code = new Code("sums", "", 1, 0, 1, false, 0);
        assertThat(runs(store, code, random)).isTrue();
        int refused = 0;

        for (int run = 1; run <= 12; run++) {
            var edited = code.edited(random, run);
            if (runs(store, edited, random)) code = edited;
            else refused++;
        }

        assertThat(refused).isBetween(1, 11);
    }

    private boolean runs(Store store, Code code, Random random) {
        var table = tables.computeIfAbsent(code.table(), any -> new CopyOnWriteArrayList<>());
        var projection = projectionOf(code, (event, tx) -> table.add(event.data()));
        Tidings tidings;
        try {
            tidings = world.start(
                    application -> application.store(store).types(Coin.class).project(projection));
        } catch (ConfigurationException e) {
            assertThat(e).hasMessageStartingWith("Projection ");
            return false;
        }
        var seen = new AtomicLong();
        var decider = Coins.decider(3, code::evolve, seen);
        for (int i = 0; i < 4; i++) {
            Coin coin = random.nextBoolean() ? new Added(events.size()) : new Spent(events.size());
            Coins.handle(tidings, decider, coin);
            assertThat(seen).as("%s", code).hasValue(events.stream().reduce(0L, code::evolve, Long::sum));
            events.add(coin);
        }
        await().until(() ->
                tidings.events().awaitApplied(projection.name(), Coins.WALLET, events.size(), Duration.ZERO));
        tidings.close();
        assertThat(table)
                .as("%s", code)
                .isEqualTo(events.stream()
                        .filter(coin -> code.spends() || coin instanceof Added)
                        .toList());
        return true;
    }

    private Projection projectionOf(Code code, EventHandler<Coin> handler) {
        var projection = Projection.named(code.name())
                .version(code.version())
                .shards(code.shards())
                .table("sums", world.schema() + ".sums_" + code.table())
                .on(Added.class, handler);
        if (code.spends()) projection = projection.on(Spent.class, handler);
        return code.formerly().isEmpty() ? projection : projection.formerly(code.formerly());
    }
}

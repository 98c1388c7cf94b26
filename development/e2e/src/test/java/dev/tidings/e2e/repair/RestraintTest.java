package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.noting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Ordering;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Places where messages look lost, and healing must fetch nothing. */
@Tag("faults")
@Tag("rabbitmq")
class RestraintTest {

    private static final String MAILS = "healed-mails";

    @TestFactory
    Stream<DynamicTest> no_handler_repeats_what_somebody_has_done() {
        return new Cases()
                .add("tenants with equal names get only their own events", RestraintTest::tenants)
                .add("nothing is fetched while two stores read one queue", RestraintTest::twoStores)
                .add("nothing is fetched that the inbox may have forgotten", RestraintTest::horizon)
                .add("after a rollback to the former program, the queue waits for a person", RestraintTest::rollback)
                .run();
    }

    private static void rollback(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        vhost.declare(MAILS);
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 10);
        mails.awaitEachOnce(10);
        mails.stop();
        mails.execute("""
            update queue_cursor set revision = 1,
                   state = jsonb_set(jsonb_set(state, '{cursors}', '[]'), '{past,recordedAt}',
                                     to_jsonb(now() - interval '1 hour'))""");
        shop.place(10, 30);
        vhost.with(channel -> {
            for (int read = 0; read < 20; ) if (channel.basicGet(MAILS, true) != null) read++;
        });

        mails.start();
        shop.place(30, 40);

        await().until(() ->
                mails.troubles().contains("messages-missing") || mails.effects().size() > 10);
        assertThat(mails.effects()).hasSize(10);
        assertThat(company.operator()
                        .run("subscriptions seek " + MAILS + " --to now --yes")
                        .exitCode())
                .isZero();
        await().until(() -> mails.effects().size() >= 20 && mails.troubles().isEmpty());
        assertThat(mails.effects()).hasSize(20).allMatch(number -> number < 10 || number >= 30);
    }

    private static void tenants(Company company) throws Exception {
        new Vhost(company, ".*");
        company.open("shop", builder -> builder).place(100, 120);
        var vhost = new Vhost(company, ".*");
        var mails = company.open("mails", noting(MAILS));
        mails.stop();
        company.open("shop", builder -> builder).place(0, 20);
        vhost.with(channel -> channel.queuePurge(MAILS));

        mails.start();

        mails.awaitEachOnceInOrder(20);
        company.awaitCursors();
        assertThat(mails.effects()).hasSize(20);
    }

    private static void twoStores(Company company) {
        new Vhost(company, ".*");
        var mails = noting(MAILS).ordered(Ordering.NONE);
        var first = company.open("first", builder -> builder.owner("mails").subscribe(mails));
        var second = company.open("second", builder -> builder.owner("mails").subscribe(mails));
        var witness = company.open("witness", noting("witness"));
        company.open("shop", builder -> builder).place(0, 40);

        // The witness's cursor shows that several rounds have passed.
        witness.awaitEachOnce(40);
        for (int rounds = 0; rounds < 2; rounds++) witness.awaitCursor("witness");

        assertThat(Stream.concat(first.effects().stream(), second.effects().stream()))
                .hasSize(40)
                .doesNotHaveDuplicates();
    }

    private static void horizon(Company company) {
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 20);
        mails.awaitEachOnce(20);
        mails.stop();
        mails.execute("delete from inbox; update inbox_horizon set forgotten_before = now()");

        mails.start();
        mails.awaitCursor(MAILS);

        assertThat(mails.effects()).hasSize(20);
        assertThat(mails.count("unhandled")).isZero();
    }
}

package dev.tidings.e2e.trouble;

import static dev.tidings.internal.trouble.TroubleKind.BROKER_BLOCKED;
import static dev.tidings.internal.trouble.TroubleKind.BROKER_DISCONNECTED;
import static dev.tidings.internal.trouble.TroubleKind.BROKER_REFUSES;
import static dev.tidings.internal.trouble.TroubleKind.DATABASE_SILENT;
import static dev.tidings.internal.trouble.TroubleKind.LANES_OWNERLESS;
import static dev.tidings.internal.trouble.TroubleKind.SNAPSHOT_OLD;

import dev.tidings.BrokerStatus;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.trouble.Case.Remedy;
import dev.tidings.e2e.trouble.Mail.UserCreated;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Troubles between an instance and its servers. */
final class ServerCases {

    private ServerCases() {}

    static Map<TroubleKind, Case> all() {
        return Map.of(
                BROKER_DISCONNECTED,
                ward -> cutOff(ward, Protocol.AMQP),
                LANES_OWNERLESS,
                ServerCases::cutOffWithEvent,
                DATABASE_SILENT,
                ward -> cutOff(ward, Protocol.POSTGRES),
                BROKER_REFUSES,
                ServerCases::noRightToRead,
                TroubleKind.QUEUE_SHARED,
                ServerCases::secondStore,
                SNAPSHOT_OLD,
                ServerCases::longReport,
                BROKER_BLOCKED,
                ServerCases::memoryAlarm);
    }

    /** The queue has a name of its own, because the doctor also finds namesakes in the schemas of other cases. */
    private static Remedy secondStore(Ward ward) throws Exception {
        var subscription = Subscription.of("shared.queue").on(UserCreated.class, (message, tx) -> {});
        ward.start(builder -> builder.subscribe(subscription));
        var pool = ward.closeLater(ward.servers().pool(ward.servers().database().port(), 4));
        var other = ward.closeLater(Tidings.builder()
                .source("urn:test:copy")
                .broker(ward.broker(pool))
                .store(PostgresStore.of(pool, ward.name() + "_copy").migrate())
                .format(CloudEventsJson.format())
                .subscribe(subscription)
                .build());
        other.start();
        Faces.patiently()
                .atMost(Patience.OF_CONTRACTS)
                .until(() -> other.troubles().stream().anyMatch(TroubleKind.QUEUE_SHARED::is));
        return other::close;
    }

    /** Only this instance loses the server. */
    private static Remedy cutOffWithEvent(Ward ward) throws Exception {
        var remedy = cutOff(ward, Protocol.AMQP);
        ward.publish(new UserCreated("ada"));
        return remedy;
    }

    private static Remedy cutOff(Ward ward, Protocol protocol) throws Exception {
        int broker = ward.servers().rabbit().port();
        int database = ward.servers().database().port();
        int server = protocol == Protocol.AMQP ? broker : database;
        var target = new AtomicInteger(server);
        var proxy = ward.closeLater(new FaultProxy(ward.name(), target::get, protocol));
        if (protocol == Protocol.AMQP) ward.connectTo(proxy.port(), database);
        else ward.connectTo(broker, proxy.port());
        ward.start();
        target.set(FreePort.take());
        proxy.reset();
        return () -> target.set(server);
    }

    private static Remedy noRightToRead(Ward ward) throws Exception {
        var rabbit = ward.servers().rabbit();
        ward.start();
        rabbit.ctl("set_permissions", "-p", ward.name(), "guest", ".*", ".*", "^$");
        ward.restart();
        return () -> {
            rabbit.ctl("set_permissions", "-p", ward.name(), "guest", ".*", ".*", ".*");
            ward.restart(); // the next try could be half a minute away
        };
    }

    private static Remedy memoryAlarm(Ward ward) throws Exception {
        var rabbit = ward.servers().rabbit();
        var tidings = ward.start();
        ward.servers().awaitAlone(); // the alarm stops the publishers of all vhosts
        rabbit.ctl("set_vm_memory_high_watermark", "0.000001");
        // The broker tells a connection of the alarm when it publishes.
        Faces.patiently().until(() -> {
            ward.publish(new UserCreated("ada"));
            return tidings.status() instanceof BrokerStatus.Blocked;
        });
        return () -> rabbit.ctl("set_vm_memory_high_watermark", "0.9");
    }

    private static Remedy longReport(Ward ward) throws Exception {
        ward.start();
        var report = ward.closeLater(ward.servers().forPeople().getConnection());
        report.setAutoCommit(false);
        try (var statement = report.createStatement()) {
            statement.execute("set transaction isolation level repeatable read; select 1");
        }
        // Each block with a handler is a subtransaction, and takes a transaction id when it writes.
        ward.service().update("""
            do $$ begin
                create temporary table burnt (n int) on commit drop;
                for n in 1 .. 100001 loop
                    begin insert into burnt values (n); exception when unique_violation then null; end;
                end loop;
            end $$""");
        return report::rollback;
    }
}

package dev.tidings.e2e.trouble;

import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.e2e.trouble.Case.Remedy;
import dev.tidings.e2e.trouble.Mail.UserCreated;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueAccess;
import java.util.Map;

/** Troubles after a rollback. Each case ends with its first queue, because an alert would miss that queue for a day. */
final class LeftoverCases {
    private static final String OTHER = "letters.queue";
    private static final Leftovers.Consent DISCARDS = new Leftovers.Consent("ada", "withdrawn", true);

    @EventType("user.left")
    record UserLeft(String user) {}

    private LeftoverCases() {}

    static Map<TroubleKind, Case> all() {
        return Map.of(
                TroubleKind.QUEUE_MOVING,
                LeftoverCases::pausedFormerQueue,
                TroubleKind.QUEUE_LEFT,
                LeftoverCases::removedSubscription,
                TroubleKind.BINDING_LEFT,
                LeftoverCases::removedHandler,
                TroubleKind.RISKY_SETUP,
                LeftoverCases::earlyCommit,
                TroubleKind.HEALING_REFUSED,
                LeftoverCases::narrowRights);
    }

    private static Remedy narrowRights(Ward ward) throws Exception {
        ward.start();
        var rabbit = ward.servers().rabbit();
        var rights = "^(?!tidings\\.asks|.*\\.again$).*";
        rabbit.ctl("set_permissions", "-p", ward.name(), "guest", rights, rights, rights);
        ward.restart();
        return () -> {
            rabbit.ctl("set_permissions", "-p", ward.name(), "guest", ".*", ".*", ".*");
            ward.restart();
        };
    }

    private static Remedy earlyCommit(Ward ward) throws Exception {
        ward.start();
        ward.restart(builder -> builder.subscribe(Subscription.of(Mail.QUEUE).on(UserCreated.class, (message, tx) -> {
            tx.publish(new UserLeft("ada"));
            try (var statement = tx.connection().createStatement()) {
                statement.execute("commit");
            }
        })));
        ward.publish(new UserCreated("ada"));
        return () -> ward.restart(builder -> builder.subscribe(ward.mail.subscription()));
    }

    private static Remedy pausedFormerQueue(Ward ward) throws Exception {
        ward.start();
        ward.restart(builder -> builder.subscribe(other().formerly(Mail.QUEUE)));
        Faces.patiently().until(() -> !leftovers(ward).list().isEmpty());
        var pauses = ward.service().store().pauses();
        pauses.pause(OTHER, "delays the move back");
        rollBack(ward);
        return () -> pauses.resume(OTHER);
    }

    private static Remedy removedSubscription(Ward ward) throws Exception {
        ward.start();
        ward.restart(builder -> builder.subscribe(ward.mail.subscription())
                .subscribe(Subscription.of("farewells.queue").on(UserLeft.class, (message, tx) -> {})));
        rollBack(ward);
        ward.publish(new UserLeft("ada"));
        return () -> leftovers(ward).remove("farewells.queue", DISCARDS);
    }

    private static Remedy removedHandler(Ward ward) throws Exception {
        ward.start();
        ward.restart(builder -> builder.subscribe(ward.mail.subscription().on(UserLeft.class, (message, tx) -> {})));
        rollBack(ward);
        ward.publish(new UserLeft("ada"));
        return () -> leftovers(ward).unbind(Mail.QUEUE, null, DISCARDS);
    }

    private static Subscription other() {
        return Subscription.of(OTHER).on(UserCreated.class, (message, tx) -> {});
    }

    private static void rollBack(Ward ward) throws Exception {
        ward.restart(builder -> builder.types(UserLeft.class).subscribe(ward.mail.subscription()));
    }

    private static Leftovers leftovers(Ward ward) {
        return new Leftovers(ward.service(), QueueAccess.of(new EnvironmentVariables(ward.brokerVariables())));
    }
}

package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Tidings;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipArrived;
import dev.tidings.spring.Harbour;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

/** The events of a projection share a thread, but not the user that one of their handlers has logged in. */
@Tag("faults")
class LeftoverLoginTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void the_next_event_does_not_run_as_the_user_of_the_last() {
        var users = new CopyOnWriteArrayList<String>();
        var projection = Projection.named("visits").on(ShipArrived.class, (event, tx) -> {
            var context = SecurityContextHolder.getContext();
            users.add(String.valueOf(context.getAuthentication()));
            context.setAuthentication(new TestingAuthenticationToken("captain", "secret"));
        });
        var arrivals = List.of(new ShipArrived("Argo"), new ShipArrived("Beagle"), new ShipArrived("Calypso"));
        database.under(harbour.application(), 6)
                .withBean(Projection.class, () -> projection)
                .run(context -> {
                    var tidings = context.getBean(Tidings.class);
                    tidings.inTransaction(tx ->
                            tidings.events().append(tx, StreamId.of("port", "one"), ExpectedVersion.any(), arrivals));

                    await().until(() -> users.size() >= arrivals.size());

                    assertThat(users).containsOnly("null");
                });
    }
}

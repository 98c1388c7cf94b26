package dev.tidings.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamConflictException;
import dev.tidings.eventstore.StreamId;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class AppendAloneTest {

    private static final StreamId ARGO = StreamId.of("ship", "Argo");
    private static final List<ShipSighted> SIGHTED = List.of(ShipSighted.called("Argo"));

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void an_append_without_a_transaction_joins_that_of_spring() {
        database.under(harbour.application(), 4).run(context -> {
            var events = context.getBean(EventStore.class);
            var transactions = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));

            transactions.executeWithoutResult(status -> {
                events.append(ARGO, ExpectedVersion.noStream(), SIGHTED);
                status.setRollbackOnly();
            });
            assertThat(events.read(ARGO, 0, 10)).isEmpty();

            transactions.executeWithoutResult(status -> {
                events.append(ARGO, ExpectedVersion.noStream(), SIGHTED);
                assertThatThrownBy(() -> events.append(ARGO, ExpectedVersion.noStream(), SIGHTED))
                        .isInstanceOf(StreamConflictException.class);
            });
            assertThat(events.append(ARGO, ExpectedVersion.exactly(1), SIGHTED)).isEqualTo(2);
            assertThat(events.read(ARGO, 0, 10)).hasSize(2);
        });
    }

    @Test
    void a_read_only_transaction_is_the_callers_mistake_and_no_outage() {
        database.under(harbour.application(), 4).run(context -> {
            var events = context.getBean(EventStore.class);
            var readOnly = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            readOnly.setReadOnly(true);
            var ghost = StreamId.of("ship", "Ghost");

            assertThatThrownBy(() -> readOnly.executeWithoutResult(
                            status -> events.append(ghost, ExpectedVersion.noStream(), SIGHTED)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("read-only");
            assertThat(events.read(ghost, 0, 10)).isEmpty();
        });
    }
}

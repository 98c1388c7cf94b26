package dev.tidings.internal.consumer.failure;

import dev.tidings.Subscription;
import dev.tidings.internal.consumer.intake.Followers;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.intake.QueueOrder;
import dev.tidings.internal.consumer.intake.ReturnReader;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.store.Failure;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores failed messages in the database. Messages that the database cannot hold go to the broker.
 *
 * @param beyond for messages that the database can never hold
 */
public record StoreFailureSink(
        UnhandledMessages messages, ReturnReader reader, FailureSink beyond, QueueOrder order, Followers followers)
        implements FailureSink {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    @Override
    public void store(InboundMessage message, Failure failure) throws Exception {
        followers.failed(message);
        var claim = message.claim();
        if (claim != null) {
            reader.failed(claim, failure);
        } else {
            try {
                messages.store(order.stored(message), failure);
            } catch (SQLException e) {
                if (!DatabaseOutage.isUnstorable(e)) throw e;
                log.error("the database cannot hold {}: {}", message, LogText.of(e));
                beyond.store(message, failure);
                return;
            }
            message.done();
        }
        reader.expect(failure);
        if (failure.retryAfter() == null)
            log.warn(
                    "parked {} after {} attempts: {}: {}",
                    message,
                    failure.attempts(),
                    failure.reason(),
                    failure.detail());
    }
}

package org.example.scores;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import java.net.URI;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Publishes scores, and shows those of its queue on a board. */
public final class ScoreService implements AutoCloseable {

    private final Tidings tidings;

    public ScoreService(URI broker, DataSource database, String queue, Consumer<UserScored> board) {
        tidings = Tidings.builder()
                .source("urn:example:scores")
                .broker(RabbitBroker.builder(broker).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database).migrate())
                .subscribe(Subscription.of(queue)
                        .ordered()
                        .on(UserScored.class, (message, tx) -> board.accept(message.data())))
                .build();
        tidings.start();
    }

    public void score(String user, int points) {
        tidings.inTransaction(tx -> tx.publish(new UserScored(user, points)));
    }

    @Override
    public void close() {
        tidings.close();
    }
}

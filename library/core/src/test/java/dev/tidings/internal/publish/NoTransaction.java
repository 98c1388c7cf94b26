package dev.tidings.internal.publish;

import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.ScheduledMessage;
import dev.tidings.Transaction;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A transaction in which every call fails. Subclasses override the calls that they need. */
public class NoTransaction implements Transaction {

    @Override
    public Connection connection() {
        throw new UnsupportedOperationException("there is no database here");
    }

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Instant due, T event, PublishOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T extends Record> ScheduledMessage<T> schedule(Duration delay, T event, PublishOptions options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean cancel(String id) {
        throw new UnsupportedOperationException();
    }
}

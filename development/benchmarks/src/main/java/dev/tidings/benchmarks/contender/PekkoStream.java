package dev.tidings.benchmarks.contender;

import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A stream of events. Its state is the number of events. */
final class PekkoStream extends EventSourcedBehavior<PekkoStream.Append, Record, Long> {

    static final String TAG = "measured";

    /** @param reply receives the stream's version after the commit */
    record Append(List<Record> events, ActorRef<Long> reply) {}

    PekkoStream(String id) {
        super(PersistenceId.of("measured", id));
    }

    @Override
    public Long emptyState() {
        return 0L;
    }

    @Override
    public CommandHandler<Append, Record, Long> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(
                        Append.class,
                        append -> Effect().persist(append.events()).thenReply(append.reply(), version -> version))
                .build();
    }

    @Override
    public EventHandler<Long, Record> eventHandler() {
        return newEventHandlerBuilder().forAnyState().onAnyEvent((version, event) -> version + 1);
    }

    @Override
    public Set<String> tagsFor(Record event) {
        return event instanceof Measured ? Set.of(TAG) : Set.of();
    }
}

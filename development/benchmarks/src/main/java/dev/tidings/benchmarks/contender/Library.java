package dev.tidings.benchmarks.contender;

import dev.tidings.benchmarks.service.Service;
import java.util.List;

/** The contenders that run in a {@link Worker}. */
public enum Library {
    TIDINGS("Tidings") {
        @Override
        Contender at(Place place) {
            return TidingsContender.at(place.broker());
        }
    },
    CARRYING("with a trace context") {
        @Override
        Contender at(Place place) {
            Instruments.TRACE_CONTEXT.choose();
            return TidingsContender.at(place.broker());
        }
    },
    MONITORED("with metrics and traces") {
        @Override
        Contender at(Place place) {
            Instruments.ALL.choose();
            return TidingsContender.at(place.broker());
        }
    },
    MONITORED_OUTBOX("with metrics and traces") {
        @Override
        Contender at(Place place) {
            Instruments.ALL.choose();
            return new OutboxContender(place);
        }
    },
    MONITORED_ONCE("with metrics and traces") {
        @Override
        Contender at(Place place) {
            Instruments.ALL.choose();
            return InboxContender.updating(place, 1);
        }
    },
    ONE_BY_ONE("Tidings, one by one") {
        @Override
        Contender at(Place place) {
            return TidingsContender.oneByOne(place.broker());
        }
    },
    BARE("amqp-client") {
        @Override
        Contender at(Place place) throws Exception {
            return BareClient.at(place.broker());
        }
    },
    SPRING("Spring AMQP, no JSON") {
        @Override
        Contender at(Place place) {
            return SpringAmqp.at(place.broker());
        }
    },
    SPRING_JSON("Spring AMQP") {
        @Override
        Contender at(Place place) {
            return SpringAmqp.withJson(place.broker());
        }
    },
    MODULITH("Spring stack") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.MODULITH, place);
        }
    },
    RABBIT_LISTENER("Spring stack") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.LISTENER, place);
        }
    },
    STARTER_PUBLISHER("Tidings") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.PUBLISHER, place);
        }
    },
    STARTER_SUBSCRIBER("Tidings") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.SUBSCRIBER, place);
        }
    },
    MODULITH_ALONE("Spring Modulith") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.REGISTRY, place);
        }
    },
    DB_SCHEDULER("db-scheduler") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.SCHEDULER, place);
        }
    },
    STARTER_ALONE("Tidings") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.QUEUES, place);
        }
    },
    POSTGRES_QUEUE("Tidings") {
        @Override
        Contender at(Place place) {
            return new QueueContender(place);
        }
    },
    EXTERNALIZER("Spring stack") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.EXTERNALIZER, place);
        }
    },
    KAFKA_LISTENER("Spring stack") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.KAFKA_LISTENER, place);
        }
    },
    KAFKA_PUBLISHER("Tidings") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.KAFKA_PUBLISHER, place);
        }
    },
    KAFKA_SUBSCRIBER("Tidings") {
        @Override
        Contender at(Place place) throws Exception {
            return new ServiceContender(Service.KAFKA_SUBSCRIBER, place);
        }
    },
    KAFKA("Tidings") {
        @Override
        Contender at(Place place) {
            return new TidingsOnKafka.Counting(place);
        }
    },
    KAFKA_BARE("kafka-clients") {
        @Override
        Contender at(Place place) {
            return new BareKafka(place, false);
        }
    },
    KAFKA_JSON("kafka-clients with JSON") {
        @Override
        Contender at(Place place) {
            return new BareKafka(place, true);
        }
    },
    KAFKA_WAITING("Tidings") {
        @Override
        Contender at(Place place) {
            return new TidingsOnKafka.Ordered(place);
        }
    },
    KAFKA_WAITING_LISTENER("@KafkaListener") {
        @Override
        Contender at(Place place) {
            return new WaitingListener(place);
        }
    },
    KAFKA_BACKLOG("Tidings") {
        @Override
        Contender at(Place place) {
            return new TidingsOnKafka.Draining(place);
        }
    },
    OUTBOX("Tidings") {
        @Override
        Contender at(Place place) {
            return new OutboxContender(place);
        }
    },
    BARE_OUTBOX("bare outbox") {
        @Override
        Contender at(Place place) throws Exception {
            return BareOutbox.at(place);
        }
    },
    NAMASTACK("Namastack Outbox") {
        @Override
        Contender at(Place place) throws Exception {
            return NamastackOutbox.tuned(place);
        }
    },
    NAMASTACK_DEFAULTS("Namastack Outbox, defaults") {
        @Override
        Contender at(Place place) throws Exception {
            return NamastackOutbox.withDefaults(place);
        }
    },
    GRUELBOX("Transaction Outbox") {
        @Override
        Contender at(Place place) throws Exception {
            return GruelboxOutbox.at(place);
        }
    },
    EVENTS("Tidings") {
        @Override
        Contender at(Place place) {
            return new TidingsEvents(place, Schemas.SCHEMA);
        }
    },
    COMMITTING_EVENTS("Tidings, own transaction") {
        @Override
        Contender at(Place place) {
            return new TidingsEvents(place, Schemas.READER, false);
        }
    },
    FEW_EVENTS("few events") {
        @Override
        Contender at(Place place) {
            return new TidingsEvents(place, Schemas.FEW_EVENTS);
        }
    },
    MORE_EVENTS("100 times as many") {
        @Override
        Contender at(Place place) {
            return new TidingsEvents(place, Schemas.MORE_EVENTS);
        }
    },
    MOST_EVENTS("1,000 times as many") {
        @Override
        Contender at(Place place) {
            return new TidingsEvents(place, Schemas.MOST_EVENTS);
        }
    },
    BARE_EVENTS("bare rows") {
        @Override
        Contender at(Place place) {
            return new BareEvents(place, "bare");
        }
    },
    FEW_BARE_EVENTS("bare rows") {
        @Override
        Contender at(Place place) {
            return new BareEvents(place, Schemas.FEW_EVENTS);
        }
    },
    MORE_BARE_EVENTS("bare rows") {
        @Override
        Contender at(Place place) {
            return new BareEvents(place, Schemas.MORE_EVENTS);
        }
    },
    MOST_BARE_EVENTS("bare rows") {
        @Override
        Contender at(Place place) {
            return new BareEvents(place, Schemas.MOST_EVENTS);
        }
    },
    AXON("Axon Framework 4") {
        @Override
        Contender at(Place place) {
            return new AxonEvents(place);
        }
    },
    PEKKO("Pekko Persistence JDBC") {
        @Override
        Contender at(Place place) throws Exception {
            return new PekkoEvents(place);
        }
    },
    SLOW_COMMITS("Tidings") {
        @Override
        Contender at(Place place) {
            return OutboxContender.withSlowTransactions(place);
        }
    },
    ONCE("Tidings") {
        @Override
        Contender at(Place place) {
            return InboxContender.updating(place, 1);
        }
    },
    ONCE_BATCHED("Tidings, batched(" + InboxContender.BATCH + ")") {
        @Override
        Contender at(Place place) {
            return InboxContender.updating(place, InboxContender.BATCH);
        }
    },
    FAILING_ONCE("each fails once") {
        @Override
        Contender at(Place place) {
            return InboxContender.failingOnce(place);
        }
    },
    REFUSING_BROKEN("Tidings") {
        @Override
        Contender at(Place place) {
            return InboxContender.refusingBroken(place);
        }
    },
    LADEN("others wait for tomorrow") {
        @Override
        Contender at(Place place) {
            return InboxContender.laden(place);
        }
    },
    SAGA("saga") {
        @Override
        Contender at(Place place) {
            return Orders.bySaga(place);
        }
    },
    HOPS("by hand") {
        @Override
        Contender at(Place place) {
            return Orders.byHand(place);
        }
    },
    EVENTUATE("Eventuate, no broker") {
        @Override
        Contender at(Place place) {
            return new EventuateSagas(place);
        }
    },
    DBOS("DBOS, no broker") {
        @Override
        Contender at(Place place) {
            return new DbosOrders(place);
        }
    },
    READING("Tidings") {
        @Override
        Contender at(Place place) {
            return InboxContender.reading(place);
        }
    },
    WAITING_ONCE("Tidings") {
        @Override
        Contender at(Place place) {
            return InboxContender.waiting(place);
        }
    },
    WAITING("Tidings") {
        @Override
        Contender at(Place place) {
            return TidingsContender.waiting(place.broker());
        }
    };

    /** The libraries whose rates are compared. */
    public static final List<Library> COMPARED = List.of(TIDINGS, BARE, SPRING_JSON, SPRING);

    /** Those of {@link #COMPARED} that the table of goals shows. */
    public static final List<Library> MAIN = List.of(TIDINGS, BARE, SPRING_JSON);

    private final String label;

    Library(String label) {
        this.label = label;
    }

    /** Returns whether unsettled messages after a round are an error that stops the benchmark. */
    public boolean isOurs() {
        return this == TIDINGS || this == MONITORED || this == ONE_BY_ONE || this == WAITING || this == WAITING_ONCE;
    }

    /** Returns the name for reports. */
    public String label() {
        return label;
    }

    /** Returns the options for the heap of its worker. */
    List<String> heap() {
        return this == KAFKA_BACKLOG
                ? List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:+DisplayVMOutputToStderr")
                : List.of("-Xmx512m");
    }

    abstract Contender at(Place place) throws Exception;
}

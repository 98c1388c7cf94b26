package dev.tidings.benchmarks.worker;

import dev.tidings.Subscription;
import dev.tidings.benchmarks.contender.BareClient;
import dev.tidings.benchmarks.contender.BareOutbox;
import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.GruelboxOutbox;
import dev.tidings.benchmarks.contender.InboxContender;
import dev.tidings.benchmarks.contender.Instruments;
import dev.tidings.benchmarks.contender.OutboxContender;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.QueueContender;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.contender.ServiceContender;
import dev.tidings.benchmarks.contender.SpringAmqp;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.contender.eventstore.AxonEvents;
import dev.tidings.benchmarks.contender.eventstore.BareEvents;
import dev.tidings.benchmarks.contender.eventstore.TidingsEvents;
import dev.tidings.benchmarks.contender.kafka.AvroOnKafka;
import dev.tidings.benchmarks.contender.kafka.BareKafka;
import dev.tidings.benchmarks.contender.kafka.Forwarding;
import dev.tidings.benchmarks.contender.kafka.TidingsOnKafka;
import dev.tidings.benchmarks.contender.kafka.WaitingListener;
import dev.tidings.benchmarks.contender.saga.EventuateSagas;
import dev.tidings.benchmarks.contender.saga.Orders;
import dev.tidings.benchmarks.service.Service;
import java.util.List;

/** The contenders that run in a {@link Worker}. */
public enum Library {
    TIDINGS("Tidings"),
    CARRYING("with a trace context"),
    MONITORED("with metrics and traces"),
    MONITORED_OUTBOX("with metrics and traces"),
    MONITORED_ONCE("with metrics and traces"),
    BARE("amqp-client"),
    SPRING_JSON("Spring AMQP"),
    MODULITH("Spring stack"),
    NAMASTACK("Modulith with Namastack"),
    RABBIT_LISTENER("Spring stack"),
    STARTER_PUBLISHER("Tidings"),
    STARTER_SUBSCRIBER("Tidings"),
    MODULITH_ALONE("Spring Modulith"),
    DB_SCHEDULER("db-scheduler"),
    STARTER_ALONE("Tidings"),
    FOUR_SCHEDULERS("db-scheduler"),
    FOUR_STARTERS("Tidings"),
    ONE_STARTER("Tidings, one instance"),
    POSTGRES_QUEUE("Tidings"),
    EXTERNALIZER("Spring stack"),
    KAFKA_LISTENER("Spring stack"),
    KAFKA_PUBLISHER("Tidings"),
    KAFKA_SUBSCRIBER("Tidings"),
    KAFKA("Tidings"),
    KAFKA_BARE("kafka-clients"),
    KAFKA_JSON("kafka-clients with JSON"),
    AVRO("Tidings"),
    AVRO_BARE("kafka-clients with Avro"),
    KAFKA_WAITING("Tidings"),
    KAFKA_WAITING_LISTENER("@KafkaListener"),
    KAFKA_BACKLOG("Tidings"),
    FORWARDER("Tidings"),
    SLOW_SINK("Tidings"),
    SLOW_SINK_ALONE("one send at a time"),
    FORWARDER_BACKLOG("Tidings"),
    OUTBOX("Tidings"),
    BARE_OUTBOX("bare outbox"),
    GRUELBOX("Transaction Outbox"),
    EVENTS("Tidings"),
    COMMITTING_EVENTS("Tidings, own transaction"),
    BARE_EVENTS("bare rows"),
    AXON("Axon Framework 4"),
    ONCE("Tidings"),
    ONCE_BATCHED("Tidings, batched(" + InboxContender.BATCH + ")"),
    SAGA("saga"),
    HOPS("by hand"),
    EVENTUATE("Eventuate, no broker");

    /** The libraries whose rates are compared. */
    public static final List<Library> COMPARED = List.of(TIDINGS, BARE, SPRING_JSON);

    private final String label;

    Library(String label) {
        this.label = label;
    }

    /** Returns whether unsettled messages after a round are an error that stops the benchmark. */
    public boolean isOurs() {
        return this == TIDINGS || this == MONITORED;
    }

    /** Returns the start of its schemas' names. */
    public String schemaPrefix() {
        return this == ONE_STARTER ? "single_" : "";
    }

    /** Returns the name for reports. */
    public String label() {
        return label;
    }

    /** Returns the options for the heap of its worker. */
    List<String> heap() {
        return this == KAFKA_BACKLOG || this == FORWARDER_BACKLOG
                ? List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:+DisplayVMOutputToStderr")
                : List.of("-Xmx512m");
    }

    private Instruments instruments() {
        return switch (this) {
            case CARRYING -> Instruments.TRACE_CONTEXT;
            case MONITORED, MONITORED_OUTBOX, MONITORED_ONCE -> Instruments.ALL;
            default -> Instruments.NONE;
        };
    }

    Contender at(Place place) throws Exception {
        instruments().choose();
        return switch (this) {
            case TIDINGS, CARRYING, MONITORED -> TidingsContender.at(place.broker());
            case MONITORED_OUTBOX, OUTBOX -> new OutboxContender(place);
            case MONITORED_ONCE, ONCE -> new InboxContender(place, 1);
            case BARE -> BareClient.at(place.broker());
            case SPRING_JSON -> new SpringAmqp(place.broker());
            case MODULITH -> new ServiceContender(Service.MODULITH, place);
            case NAMASTACK -> new ServiceContender(Service.NAMASTACK, place);
            case RABBIT_LISTENER -> new ServiceContender(Service.LISTENER, place);
            case STARTER_PUBLISHER -> new ServiceContender(Service.PUBLISHER, place);
            case STARTER_SUBSCRIBER -> new ServiceContender(Service.SUBSCRIBER, place);
            case MODULITH_ALONE -> new ServiceContender(Service.REGISTRY, place);
            case DB_SCHEDULER -> new ServiceContender(Service.SCHEDULER, place);
            case STARTER_ALONE, ONE_STARTER -> new ServiceContender(Service.QUEUES, place);
            case FOUR_SCHEDULERS -> new ServiceContender(Service.SCHEDULER, place, 4);
            case FOUR_STARTERS -> new ServiceContender(Service.QUEUES, place, 4);
            case POSTGRES_QUEUE -> new QueueContender(place);
            case EXTERNALIZER -> new ServiceContender(Service.EXTERNALIZER, place);
            case KAFKA_LISTENER -> new ServiceContender(Service.KAFKA_LISTENER, place);
            case KAFKA_PUBLISHER -> new ServiceContender(Service.KAFKA_PUBLISHER, place);
            case KAFKA_SUBSCRIBER -> new ServiceContender(Service.KAFKA_SUBSCRIBER, place);
            case KAFKA -> new TidingsOnKafka.Counting(place);
            case KAFKA_BARE -> new BareKafka(place, false);
            case KAFKA_JSON -> new BareKafka(place, true);
            case AVRO -> AvroOnKafka.warm().byTidings(place);
            case AVRO_BARE -> AvroOnKafka.warm().byClient(place);
            case KAFKA_WAITING -> new TidingsOnKafka.Ordered(place);
            case KAFKA_WAITING_LISTENER -> new WaitingListener(place);
            case KAFKA_BACKLOG -> new TidingsOnKafka.Draining(place);
            case FORWARDER -> new ServiceContender(Service.FORWARDER, place);
            case SLOW_SINK -> Forwarding.toSlowSink(place, Subscription.DEFAULT_CONCURRENCY);
            case SLOW_SINK_ALONE -> Forwarding.toSlowSink(place, 1);
            case FORWARDER_BACKLOG -> Forwarding.toKafka(place);
            case BARE_OUTBOX -> BareOutbox.at(place);
            case GRUELBOX -> GruelboxOutbox.at(place);
            case EVENTS -> new TidingsEvents(place, Schemas.SCHEMA, true);
            case COMMITTING_EVENTS -> new TidingsEvents(place, Schemas.READER, false);
            case BARE_EVENTS -> new BareEvents(place);
            case AXON -> new AxonEvents(place);
            case ONCE_BATCHED -> new InboxContender(place, InboxContender.BATCH);
            case SAGA -> Orders.bySaga(place);
            case HOPS -> Orders.byHand(place);
            case EVENTUATE -> new EventuateSagas(place);
        };
    }
}

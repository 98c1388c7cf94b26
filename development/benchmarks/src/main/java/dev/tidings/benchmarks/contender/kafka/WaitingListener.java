package dev.tidings.benchmarks.contender.kafka;

import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Tally;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

/** A {@link KafkaListener} with a {@link WaitingHandler}. Spring Kafka gives each partition at most one thread. */
public record WaitingListener(Place place) implements Contender {

    @Override
    public Consuming consume(Tally tally) {
        var handler = new WaitingHandler(tally);
        var containers = new ConcurrentKafkaListenerContainerFactory<byte[], byte[]>();
        containers.setConsumerFactory(new DefaultKafkaConsumerFactory<>(BareKafka.properties(place)));
        var application = new AnnotationConfigApplicationContext();
        application.registerBean(
                "kafkaListenerContainerFactory", ConcurrentKafkaListenerContainerFactory.class, () -> containers);
        application.registerBean(Listening.class, () -> new Listening(handler));
        application.refresh();
        return () -> {
            application.close();
            handler.requireOrder();
        };
    }

    @Override
    public String consuming() {
        return "Spring Kafka " + KafkaListener.class.getPackage().getImplementationVersion()
                + ", a commit after each poll, no database";
    }

    @EnableKafka
    record Listening(WaitingHandler handler) {

        @KafkaListener(topics = Load.EXCHANGE)
        void on(byte[] body) throws InterruptedException {
            handler.handle(Numbered.read(body));
        }
    }
}

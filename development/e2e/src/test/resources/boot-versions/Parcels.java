package org.example.orders;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Recurring;
import dev.tidings.ReplyType;
import dev.tidings.Requester;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.spring.Subscribe;
import java.time.Duration;
import java.time.ZoneOffset;
import org.slf4j.MDC;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Uses the other parts of the starter, and more handlers than the pool has connections. */
@RestController
public class Parcels {

    @EventType("parcel.packed")
    public record Packed(@Subject int number) {}

    @EventType("parcel.sent")
    public record Sent(@Subject int number) {}

    @EventType("parcel.counted")
    public record Counted(@Subject String depot) {}

    @CommandType("scale.weigh")
    public record Weigh(@Subject String parcel) implements Command<Weight> {}

    @ReplyType("scale.weighed")
    public record Weight(int grams) {}

    private final JdbcClient jdbc;
    private final Publisher publisher;
    private final Requester requester;

    public Parcels(JdbcClient jdbc, Publisher publisher, Requester requester) {
        this.jdbc = jdbc;
        this.publisher = publisher;
        this.requester = requester;
    }

    @Bean
    static MessageInterceptor tenant() {
        return new MessageInterceptor() {
            @Override
            public PublishOptions publishing(Record data, PublishOptions options) {
                return data instanceof Packed ? options.extension("tenant", "acme") : options;
            }
        };
    }

    @Bean
    static Recurring count() {
        return Recurring.of("count", "* * * * * *", ZoneOffset.UTC, Counted.class, tick -> new Counted("main"));
    }

    @Bean
    static Subscription scale() {
        return Subscription.of("scale.queue").answer(Weigh.class, (message, tx) -> new Weight(500));
    }

    @PostMapping("/weights")
    public int weigh() {
        return requester.request(new Weigh("book"), Duration.ofMinutes(2)).grams();
    }

    @PostMapping("/parcels")
    @Transactional
    public void pack() {
        for (int number = 0; number < 100; number++) publisher.publish(new Packed(number));
    }

    @Subscribe(queue = "sending.queue")
    public void send(Packed parcel) {
        jdbc.sql("select pg_sleep(0.05)").query().listOfRows();
        publisher.publish(new Sent(parcel.number()));
    }

    @Subscribe(queue = "tracking.queue")
    public void track(Message<Sent> message) {
        jdbc.sql("insert into tracking values (?, ?, ?)")
                .params(message.data().number(), message.extensions().get("tenant"), MDC.get("traceId"))
                .update();
    }

    @Subscribe(queue = "display", broadcast = true)
    public void show(Counted count) {
        System.out.println("Counted in " + count.depot());
    }
}

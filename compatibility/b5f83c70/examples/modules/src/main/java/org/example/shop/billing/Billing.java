package org.example.shop.billing;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Charges an order, up to a limit. */
@Configuration(proxyBeanMethods = false)
public class Billing {

    private static final long LIMIT_CENTS = 10_000;

    @CommandType("billing.charge")
    public record Charge(@Subject String order, long cents) implements Command<Charged> {}

    @ReplyType("billing.charged")
    public record Charged(boolean accepted) {}

    @Bean
    Subscription billingCommands(JdbcClient jdbc) {
        return Subscription.of("billing.commands.queue").answer(Charge.class, (message, tx) -> {
            var charge = message.data();
            if (charge.cents() > LIMIT_CENTS) return new Charged(false);
            jdbc.sql("insert into charge values (?, ?)")
                    .params(charge.order(), charge.cents())
                    .update();
            return new Charged(true);
        });
    }
}

package org.example.shop.stock;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Reserves goods for an order. */
@Configuration(proxyBeanMethods = false)
public class Stock {

    @CommandType("stock.reserve")
    public record Reserve(@Subject String order) implements Command<Reserved> {}

    @ReplyType("stock.reserved")
    public record Reserved() {}

    @CommandType("stock.release")
    public record Release(@Subject String order) implements Command<Released> {}

    @ReplyType("stock.released")
    public record Released() {}

    @Bean
    Subscription stockCommands(JdbcClient jdbc) {
        return Subscription.of("stock.commands.queue")
                .answer(Reserve.class, (message, tx) -> {
                    jdbc.sql("insert into reservation values (?)")
                            .param(message.data().order())
                            .update();
                    return new Reserved();
                })
                .answer(Release.class, (message, tx) -> {
                    jdbc.sql("delete from reservation where purchase = ?")
                            .param(message.data().order())
                            .update();
                    return new Released();
                });
    }
}

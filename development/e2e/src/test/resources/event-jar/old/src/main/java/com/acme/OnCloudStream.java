package com.acme;

import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.stream.function.StreamBridge;
import org.springframework.context.annotation.Bean;

@EnableAutoConfiguration
public class OnCloudStream {

    public static void main(String[] arguments) throws IOException {
        var bridge = SpringApplication.run(OnCloudStream.class, arguments).getBean(StreamBridge.class);
        System.in.read(); // the test's signal
        bridge.send("orders", Samples.order("old"));
        bridge.send("invoices", Samples.invoice("old"));
    }

    @Bean
    Function<Order, Invoice> bill() {
        return order -> {
            Samples.report(order);
            return Samples.invoice("answer-to-" + order.getId());
        };
    }

    @Bean
    Consumer<Invoice> archive() {
        return Samples::report;
    }
}

package com.acme;

import com.acme.orders.Orders;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Completes the orders that its arguments name. */
@SpringBootApplication
public class Shop {

    public static void main(String[] orders) {
        var context = SpringApplication.run(Shop.class);
        for (var order : orders) context.getBean(Orders.class).complete(order);
        System.out.println("The shop is open");
    }
}

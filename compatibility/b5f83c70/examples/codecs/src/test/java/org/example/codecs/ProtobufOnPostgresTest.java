package org.example.codecs;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.proto.Payment;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ProtobufOnPostgresTest {

    @Test
    void the_handler_gets_the_payment() throws Exception {
        var payment = Payment.newBuilder().setAccount("a-1").setCents(500).build();
        var handled = new LinkedBlockingQueue<Payment>();
        try (var database = new Servers().database();
                var tidings = Payments.start(
                        new DriverManagerDataSource(database.jdbcUrl(), database.user(), database.password()),
                        (message, tx) -> handled.add(message.data()))) {

            tidings.inTransaction(tx -> tx.publish(payment));

            assertThat(handled.poll(2, MINUTES)).isEqualTo(payment);
        }
    }
}

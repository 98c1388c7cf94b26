package org.example.codecs;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class BillingApplication {

    static {
        // Avro loads only the generated classes that the application trusts.
        System.setProperty("org.apache.avro.SERIALIZABLE_PACKAGES", "com.acme.avro");
    }

    public static void main(String[] arguments) {
        SpringApplication.run(BillingApplication.class, arguments);
    }
}

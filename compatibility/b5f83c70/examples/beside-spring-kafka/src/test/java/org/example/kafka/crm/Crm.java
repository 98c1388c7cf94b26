package org.example.kafka.crm;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Stands for another team's service on Spring Kafka. It knows nothing of Tidings. */
public class Crm {

    private final BlockingQueue<Account> accounts = new LinkedBlockingQueue<>();
    private final KafkaTemplate<String, Customer> kafka;

    Crm(KafkaTemplate<String, Customer> kafka) {
        this.kafka = kafka;
    }

    public void create(Customer customer) {
        kafka.send("customers", customer.id(), customer).join();
    }

    /** Sends a tombstone. */
    public void remove(String id) {
        kafka.send("customers", id, null).join();
    }

    @KafkaListener(topics = "accounts", groupId = "crm")
    void on(Account account) {
        accounts.add(account);
    }

    /** Returns the accounts that the CRM has heard of. */
    public BlockingQueue<Account> accounts() {
        return accounts;
    }
}

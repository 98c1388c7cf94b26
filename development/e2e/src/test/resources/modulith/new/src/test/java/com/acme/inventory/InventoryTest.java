package com.acme.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.acme.Shop;
import com.acme.orders.OrderCompleted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.modulith.core.ApplicationModules;
import org.springframework.modulith.docs.Documenter;
import org.springframework.modulith.test.ApplicationModuleTest;
import org.springframework.modulith.test.Scenario;

/** Modulith's own test support, without anything of Tidings. */
@ApplicationModuleTest
class InventoryTest {

    @Test
    void a_scenario_reaches_only_this_module(Scenario scenario, @Autowired JdbcClient jdbc) {
        scenario.publish(new OrderCompleted("1"))
                .andWaitAtMost(Duration.ofMinutes(2))
                .andWaitForStateChange(
                        () -> jdbc.sql("select module from effect").query(String.class).list(), rows -> !rows.isEmpty())
                .andVerify(rows -> assertThat(rows).containsExactly("inventory"));
    }

    @Test
    void the_documents_list_the_events_of_a_marked_handler() throws Exception {
        new Documenter(ApplicationModules.of(Shop.class).verify()).writeModuleCanvases();

        var documents = Path.of("target/spring-modulith-docs");
        assertThat(Files.readString(documents.resolve("module-inventory.adoc"))).contains("Events listened to");
        assertThat(Files.readString(documents.resolve("module-billing.adoc"))).doesNotContain("Events listened to");
    }
}

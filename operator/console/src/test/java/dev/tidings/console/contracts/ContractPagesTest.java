package dev.tidings.console.contracts;

import static dev.tidings.console.TestConsole.ORDERS;
import static dev.tidings.console.sample.Rows.settled;
import static dev.tidings.console.sample.Rows.settledJson;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import dev.tidings.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
class ContractPagesTest {

    private static final Path RELEASED = Checkout.file("compatibility/9e1fd961/contracts/parcel.moved/1.0.0.json");

    @Test
    void a_type_shows_its_publishers_its_readers_and_the_fields_that_they_announce(TestConsole console)
            throws IOException {
        Rows.of(console, ORDERS)
                .publishes("parcel.moved")
                .publishes("order.placed")
                .consumes("audit.queue", "parcel.*")
                .announces("earlier.queue", "parcel.moved", "1.0.0", Files.readString(RELEASED))
                .announces("later.queue", "parcel.moved", "2.0.0", "{not of this release");

        var list = settled(console.viewer(), "contracts");
        var type = settled(
                console.viewer(),
                list.expectFirst("tr[data-type=parcel.moved] a").attr("href"));

        assertThat(list.select("#types tbody tr").eachText())
                .containsExactly(
                        "order.placed event orders nobody known", "parcel.moved event orders orders 1.0.0 2.0.0");
        assertThat(type.select("#readers tbody tr").eachText())
                .containsExactly(
                        "audit.queue orders any, by parcel.*",
                        "earlier.queue orders 1.0.0",
                        "later.queue orders 2.0.0");
        assertThat(type.select(".contract-field").eachText())
                .containsExactly("parcel text subject: sets the order", "step whole number (int32)");
        assertThat(type.text()).contains("Its fields are unknown");
        assertThat(settled(console.viewer(), "contracts?type=placed").select("tr[data-type]"))
                .hasSize(1);
        assertThat(settledJson(console.viewer(), "api/v1/contracts").path("types"))
                .hasSize(2);
        var contracts = settledJson(console.viewer(), "api/v1/contracts/type?type=parcel.moved")
                .path("contracts");
        assertThat(contracts.at("/0/contract").isNull()).isTrue();
        assertThat(contracts.at("/1/contract/subject").asString()).isEqualTo("parcel");
    }

    @Test
    void a_retired_queue_and_its_types_disappear(TestConsole console) {
        Rows.of(console, ORDERS).consumes("old.queue", "order.placed");
        var operator = console.operator();
        var form =
                settled(operator, "flow/queue?service=orders&queue=old.queue").expectFirst("#retire-form");

        assertThat(operator.submit(form, "why", "replaced").notice()).isEqualTo("Retired the queue.");

        assertThat(settled(operator, "contracts").select(".empty").text()).contains("No type is known yet");
        assertThat(operator.postJson("api/v1/contracts/retire", "{\"service\": \"orders\", \"queue\": \"old.queue\"}")
                        .status())
                .isEqualTo(409);
        assertThat(console.database().strings("select what || ': ' || why from orders.operator_audit"))
                .containsExactly("contracts retire: replaced");
    }
}

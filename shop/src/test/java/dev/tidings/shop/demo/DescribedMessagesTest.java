package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.shop.demo.Http.Answer;
import java.io.IOException;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each service describes the messages that it sends and receives. */
@ExtendWith(World.Extension.class)
@Tag("faults")
class DescribedMessagesTest {

    private static Answer ask(World world, Part service, String accept) throws IOException, InterruptedException {
        return Http.send(HttpRequest.newBuilder(world.http(service, "/actuator/asyncapi"))
                .header("Accept", accept));
    }

    @Test
    void tools_get_an_asyncapi_document(World world) throws Exception {
        var operations = ask(world, Part.ORDERS, "application/json").json().path("operations");

        assertThat(operations.propertyNames())
                .contains("send.order.placed", "send.inventory.reserve", "receive.inventory.reserve.done")
                .contains("send.order.reviewed", "receive.order.reviewed")
                .doesNotContain("receive.inventory.reserve");
        assertThat(ask(world, Part.INVENTORY, "application/json")
                        .json()
                        .path("operations")
                        .propertyNames())
                .contains("receive.inventory.reserve", "send.inventory.reserve.done");
    }

    @Test
    void browsers_get_a_page(World world) throws Exception {
        var page = ask(world, Part.EMAILS, "text/html");

        assertThat(page.header("Content-Type")).startsWith("text/html");
        assertThat(page.response().body()).contains("<h1>email-service</h1>", "user.created", "email.sent");
    }
}

package dev.tidings.e2e.classes;

import static dev.tidings.e2e.classes.Mapper.BOOT_4;
import static dev.tidings.e2e.classes.Mapper.JACKSON_2;
import static dev.tidings.e2e.classes.Mapper.OWN;
import static dev.tidings.e2e.classes.Service.handling;
import static dev.tidings.e2e.classes.Service.publishing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.tidings.spi.InvalidMessageException;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No mapper loses a value of an event class in silence. */
@Tag("faults")
class ClassValuesTest {

    @RegisterExtension
    final Warnings warnings = new Warnings();

    public static class Order {
        public @Nullable String orderId;
        public long totalCents;
    }

    private static Order order() {
        var order = new Order();
        order.orderId = "o-1";
        order.totalCents = 1990;
        return order;
    }

    private static void assertRefused(Service reader, String json, String... words) {
        assertThatThrownBy(() -> assertThat(reader.write(reader.read(json))).isEqualTo(json))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll(words)
                .hasMessageNotContainingAny("o-1", "1990", "ada");
    }

    @JsonNaming(SnakeCaseStrategy.class)
    public static class NamedOrder extends Order {}

    @Test
    void other_names_are_refused_in_both_directions() {
        var old = handling(NamedOrder.class, JACKSON_2);

        assertRefused(
                handling(Order.class, BOOT_4),
                old.write(old.read("{\"order_id\":\"o-1\"}")),
                "Order.orderId",
                "order_id");
        assertRefused(old, handling(Order.class, BOOT_4).write(order()), "Order.orderId");
    }

    @Test
    void an_annotation_of_the_other_jackson_fails_the_start() {
        assertThatThrownBy(() -> handling(NamedOrder.class, BOOT_4))
                .hasMessageContainingAll("NamedOrder", "JsonNaming", "Jackson 3 ignores");
    }

    @Test
    void a_message_is_refused_although_its_other_values_arrive() {
        assertRefused(
                handling(Order.class, BOOT_4),
                "{\"orderId\":\"o-1\",\"total_cents\":1990}",
                "Order.totalCents",
                "@JsonAlias(\"total_cents\")");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"after\":{\"coupon\":\"ada\"}}", "{\"Message\":\"{\\\"coupon\\\":\\\"ada\\\"}\"}"})
    void data_in_an_envelope_is_refused(String json) {
        assertRefused(handling(Coupon.class, BOOT_4), json, "Coupon", "envelope");
        assertRefused(handling(AdvisedCoupon.class, BOOT_4), json, "Coupon", "envelope");
    }

    public static class Coupon {
        public @Nullable String coupon;
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    public static class AdvisedCoupon extends Coupon {}

    @Test
    void a_message_with_none_of_the_fields_is_refused_until_the_class_expects_that() {
        var json = "{\"orderId\":\"o-1\"}";

        assertRefused(handling(Coupon.class, BOOT_4), json, "Coupon", "ignoreUnknown");
        assertThat(handling(AdvisedCoupon.class, BOOT_4).read(json)).isInstanceOf(AdvisedCoupon.class);
    }

    public static class Counter {
        private int count;

        public void setTotal(int total) {
            count = total;
        }

        int count() {
            return count;
        }
    }

    @Test
    void a_message_whose_values_equal_the_defaults_is_read_whatever_the_fields_are_called() {
        assertThat(((Counter) handling(Counter.class, BOOT_4).read("{\"total\":0}")).count())
                .isZero();
    }

    @Test
    void each_message_that_loses_a_value_is_refused_however_many_messages_came_before() {
        var boot = handling(Order.class, BOOT_4);
        for (int i = 0; i < 100; i++) boot.read("{\"orderId\":\"o-1\",\"total_cents\":0}");

        for (int i = 0; i < 100; i++) assertRefused(boot, "{\"total_cents\":1990}", "Order.totalCents");
    }

    @Test
    void a_skipped_value_is_refused_although_it_would_not_fit_its_field() {
        assertRefused(handling(Order.class, BOOT_4), "{\"total_cents\":\"1990 ct\"}", "Order.totalCents");
    }

    record Orders(Map<String, List<Order>> byCustomer) {}

    @Test
    void a_refusal_names_a_nested_class_and_no_key() {
        assertRefused(
                handling(Orders.class, BOOT_4),
                "{\"byCustomer\":{\"ada\":[{},{\"order_id\":\"o-1\"}]}}",
                "Order.orderId");
    }

    @JsonIgnoreProperties("total_cents")
    record Advised(
            @JsonAlias("order_id") String orderId, @Nullable Long totalCents) {}

    @Test
    void the_advice_of_a_refusal_reads_the_dead_letter_and_the_waiting_messages() {
        var boot = handling(Advised.class, BOOT_4);

        assertThat(boot.read("{\"order_id\":\"o-1\",\"total_cents\":1990}")).isEqualTo(new Advised("o-1", null));
        assertThat(boot.read("{\"orderId\":\"o-1\",\"totalCents\":1990}")).isEqualTo(new Advised("o-1", 1990L));
    }

    public static class Basket {
        private final UUID eventId = UUID.randomUUID();
        private final List<String> items = new ArrayList<>();

        public UUID getEventId() {
            return eventId;
        }

        public List<String> getItems() {
            return items;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TIDINGS", "BOOT_4", "AMQP_CONVERTER", "JACKSON_2"})
    void final_fields_without_setters_are_read(Mapper mapper) {
        var service = handling(Basket.class, mapper);
        var basket = new Basket();
        basket.getItems().add("tea");

        assertThat(service.read(service.write(basket)))
                .usingRecursiveComparison()
                .isEqualTo(basket);
        assertThat(warnings.take()).isEmpty();
    }

    @Test
    void a_final_field_that_would_get_a_new_random_value_is_refused() {
        var service = handling(Basket.class, OWN);

        assertRefused(service, service.write(new Basket()), "Basket.eventId");
    }

    @Test
    void a_class_that_is_only_written_is_published_with_one_warning() {
        var service = publishing(Basket.class, OWN);

        for (int i = 0; i < 3; i++) assertThat(service.write(new Basket())).contains("eventId");

        assertThat(warnings.take()).singleElement().asString().contains("Basket.eventId");
    }

    public static class Invoice {
        private boolean isPaid;

        public boolean isPaid() {
            return isPaid;
        }
    }

    public static class AdvisedInvoice {
        @JsonProperty("eventId")
        private final UUID eventId = UUID.randomUUID();

        @JsonProperty("paid")
        private boolean isPaid;

        public boolean isPaid() {
            return isPaid;
        }
    }

    @Test
    void a_getter_without_a_setter_is_refused_until_its_field_has_the_advised_name() {
        var json = "{\"eventId\":\"" + new UUID(1, 2) + "\",\"paid\":true}";

        assertRefused(handling(Invoice.class, OWN), json, "Invoice.isPaid", "@JsonProperty(\"paid\")");

        var read = (AdvisedInvoice) handling(AdvisedInvoice.class, OWN).read(json);

        assertThat(read.eventId).isEqualTo(new UUID(1, 2));
        assertThat(read.isPaid()).isTrue();
        assertThat(warnings.take()).isEmpty();
    }

    public static class Ticket {
        public int number;
        private boolean isUrgent;

        public boolean isUrgent() {
            return isUrgent;
        }
    }

    @JsonIgnoreProperties(value = "urgent", allowGetters = true)
    public static class AdvisedTicket extends Ticket {}

    @Test
    void a_class_that_declares_a_value_as_not_needed_still_writes_it() {
        var json = "{\"number\":7,\"urgent\":true}";
        var advised = handling(AdvisedTicket.class, OWN);

        assertRefused(
                handling(Ticket.class, OWN), json, "@JsonIgnoreProperties(value = \"urgent\", allowGetters = true)");
        assertThat(advised.write(advised.read(json))).contains("\"number\":7", "urgent");
    }

    public static class Total {
        public final long cents;

        Total(long euros, long cents) {
            this.cents = 100 * euros + cents;
        }
    }

    @Test
    void a_class_that_no_mapper_can_create_is_published_without_a_warning() {
        assertThat(publishing(Total.class, JACKSON_2).write(new Total(19, 90))).isEqualTo("{\"cents\":1990}");
        assertThat(warnings.take()).isEmpty();
    }

    public static class Priced {
        public int count;
        private final Total price = new Total(19, 90);

        public Total getPrice() {
            return price;
        }
    }

    @Test
    void a_final_field_that_the_mapper_cannot_create_keeps_the_value_of_its_constructor() {
        var boot = handling(Priced.class, BOOT_4);

        assertThat(boot.read(boot.write(new Priced())))
                .usingRecursiveComparison()
                .isEqualTo(new Priced());
    }

    /** As Lombok shapes {@code @Getter(lazy = true)}. */
    public static class Lazy {
        private final AtomicReference<Object> cents = new AtomicReference<>();

        public Long getCents() {
            return (Long) cents.updateAndGet(known -> known == null ? 1990L : known);
        }
    }

    public static class Derived {
        public final long id;
        public final Map<String, Object> keys;

        @JsonCreator
        Derived(@JsonProperty("id") long id) {
            this.id = id;
            this.keys = Map.of("id", id);
        }
    }

    @Test
    void a_lazy_getter_computes_its_value() {
        var read = (Lazy) handling(Lazy.class, BOOT_4).read("{\"cents\":1990}");

        assertThat(read.getCents()).isEqualTo(1990);
    }

    @Test
    void a_final_field_keeps_the_value_that_its_constructor_computes() {
        var boot = handling(Derived.class, BOOT_4);

        assertThat(((Derived) boot.read(boot.write(new Derived(7)))).keys).containsEntry("id", 7L);
    }

    public static class Notes {
        public final List<String> lines = new ArrayList<>();
    }

    @Test
    void a_null_leaves_a_final_list_empty() {
        assertThat(((Notes) handling(Notes.class, BOOT_4).read("{\"lines\":null}")).lines)
                .isEmpty();
    }

    public static class Payment {
        public Currency paidIn = Currency.getInstance("EUR");
    }

    @Test
    void a_lost_value_is_refused_after_many_messages_with_the_default() {
        var boot = handling(Payment.class, BOOT_4);
        for (int i = 0; i < 20; i++) boot.read("{\"paid_in\":\"EUR\"}");

        assertRefused(boot, "{\"paid_in\":\"USD\"}", "Payment.paidIn");
        assertThat(boot.read("{\"paid_in\":\"EUR\"}")).isInstanceOf(Payment.class);
    }

    public static class Cart {
        private final List<String> itemList = new ArrayList<>();

        public List<String> getItems() {
            return itemList;
        }
    }

    @Test
    void a_list_that_only_jackson_2_fills_through_its_getter_is_refused() {
        var json = "{\"items\":[\"tea\"],\"others\":[1]}";
        handling(Cart.class, JACKSON_2).read(json);
        assertThat(warnings.take()).isEmpty();

        var boot = handling(Cart.class, BOOT_4);
        for (int i = 0; i < 20; i++) assertRefused(boot, json, "Cart.items");
    }

    public static class Gift extends Order {
        public String greeting = "for ada";
    }

    record Tagged(Map<String, Object> tags) {}

    @Test
    void a_publisher_names_the_property_that_changes() {
        handling(Order.class, JACKSON_2).write(new Gift());
        handling(Tagged.class, BOOT_4).write(new Tagged(Map.of("ada", 7L)));

        assertThat(warnings.take().toString())
                .contains("Gift.greeting", "Tagged.tags")
                .doesNotContain("ada");
    }

    public static class Lenient {
        public final @Nullable String coupon;

        @JsonIgnore
        public @Nullable String secret;

        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public @Nullable String shown;

        @JsonProperty("order")
        public @Nullable String id;

        public @Nullable String shipTo;
        public transient @Nullable String cached;

        @JsonCreator
        Lenient(@JsonProperty("coupon") @Nullable String coupon) {
            this.coupon = "none".equals(coupon) ? null : coupon;
        }

        public long getAge() {
            return System.nanoTime();
        }
    }

    public static class Open {
        public @Nullable String shipTo;

        @JsonAnySetter
        final Map<String, Object> others = new HashMap<>();
    }

    @ParameterizedTest
    @EnumSource(names = {"BOOT_4", "JACKSON_2", "OWN"})
    void a_class_may_leave_values_out_on_purpose(Mapper mapper) {
        var service = handling(Lenient.class, mapper);

        service.write(service.read("""
                {"coupon":"none","secret":"s","shown":"s","id":"7","cached":"c","age":1,"new":1,
                 "shipTo":null,"ship_to":"Oslo"}"""));
        handling(Open.class, mapper).read("{\"ship_to\":\"Oslo\"}");

        assertThat(warnings.take()).isEmpty();
    }
}

package dev.tidings.contracts;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.tidings.EventType;
import dev.tidings.Upcaster;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tidings generates samples of the supported types. If it cannot, the failure says why, and where a sample belongs. */
class GeneratedSamplesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final String TYPE = "shop.changed";
    private static final String NEXT = "1.1.0";

    @TempDir
    Path directory;

    record ProductId(UUID value) {}

    record Shelf(long number) {}

    record Line(int count) {}

    record PricedLine(int count, int cents) {}

    record Contact(String email) {

        Contact {
            if (!email.contains("@")) throw new IllegalArgumentException("no address");
        }
    }

    record NamedContact(String email, String name) {

        NamedContact {
            if (!email.contains("@")) throw new IllegalArgumentException("no address");
        }
    }

    @EventType(TYPE)
    record Opened(ZoneId zone, ZoneOffset offset, OffsetTime from, MonthDay holiday) {}

    @EventType(TYPE)
    record Founded(@JsonFormat(pattern = "dd.MM.yyyy") LocalDate day) {}

    @EventType(TYPE)
    record Stocked(Map<ProductId, Line> products, Map<Shelf, Line> shelves) {}

    @EventType(value = TYPE, version = NEXT)
    record StockedWithPrices(Map<ProductId, PricedLine> products, Map<Shelf, PricedLine> shelves) {}

    @EventType(TYPE)
    record Staffed(@Nullable Contact owner) {}

    @EventType(value = TYPE, version = NEXT)
    record StaffedByName(@Nullable NamedContact owner) {}

    @EventType(TYPE)
    record Visited(long times) {}

    @EventType(value = TYPE, version = NEXT)
    record RarelyVisited(int times) {}

    @Test
    void zones_and_rare_times_need_no_written_sample() {
        assertThatCode(() -> ContractFolder.at(directory).accept(FORMAT, Opened.class))
                .doesNotThrowAnyException();
    }

    @Test
    void a_refusal_of_all_samples_names_the_place() {
        assertThatThrownBy(() -> ContractFolder.at(directory).accept(FORMAT, Founded.class))
                .hasMessageContainingAll("$.data.day", "sample.json")
                .hasMessageNotContaining("constructor");
    }

    @Test
    void a_complete_upcaster_passes_below_keys_that_are_records() {
        var format = upcasting(Upcaster.to(TYPE, NEXT, data -> {
            for (var lines : data.values())
                objectOf(lines).values().forEach(line -> objectOf(line).put("cents", 0));
        }));
        var contracts = changed(Stocked.class, StockedWithPrices.class, format);

        assertThatCode(() -> contracts.verify(format, StockedWithPrices.class)).doesNotThrowAnyException();
        assertThatThrownBy(() -> contracts.verify(FORMAT, StockedWithPrices.class))
                .hasMessageContaining("cents");
    }

    @Test
    void a_refused_invented_value_names_the_folder_for_a_real_one() throws IOException {
        var format = upcasting(Upcaster.to(TYPE, NEXT, data -> {
            var owner = data.get("owner");
            if (owner != null) objectOf(owner).put("name", "");
        }));
        var contracts = changed(Staffed.class, StaffedByName.class, format);
        var samples = Path.of(TYPE, "1.0.0.samples");

        assertThatThrownBy(() -> contracts.verify(format, StaffedByName.class))
                .hasMessageContaining("add a sample with a real one to " + samples);

        Files.writeString(directory.resolve(samples).resolve("real.json"), "{\"owner\":{\"email\":\"a@example.org\"}}");
        assertThatCode(() -> contracts.verify(format, StaffedByName.class)).doesNotThrowAnyException();
    }

    @Test
    void a_number_that_is_too_large_is_not_called_missing() {
        var contracts = changed(Visited.class, RarelyVisited.class, FORMAT);

        assertThatThrownBy(() -> contracts.verify(FORMAT, RarelyVisited.class))
                .hasMessageContaining("$.data.times is out of the range of its type");
    }

    private ContractFolder changed(Class<?> from, Class<?> to, MessageFormat format) {
        var contracts = ContractFolder.at(directory);
        contracts.accept(FORMAT, from);
        contracts.accept(format, to);
        return contracts;
    }

    private static MessageFormat upcasting(Upcaster upcaster) {
        return FORMAT.upcasting(List.of(upcaster));
    }

    @SuppressWarnings("unchecked") // upcasters see JSON objects as such maps
    private static Map<String, Object> objectOf(@Nullable Object value) {
        return value == null ? Map.of() : (Map<String, Object>) value;
    }
}

package dev.tidings.contracts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tidings.EventType;
import dev.tidings.fixtures.Checkout;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Contracts and samples as editors, formatters, file managers and merges leave them. */
class SavedFilesTest {

    private static final MessageFormat FORMAT = CloudEventsJson.format();
    private static final String CONTRACT = "parcel.sent/1.0.0.json";
    private static final String SAMPLE = "parcel.sent/1.0.0.samples/full.json";
    private static final JsonMapper SORTING =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    @TempDir
    Path directory;

    private ContractFolder contracts;

    record Address(String zip, @Nullable String floor, String city) {}

    @EventType("parcel.sent")
    record Sent(
            Address to,
            @JsonAlias("remark") @Nullable String note,
            long grams,
            Set<String> labels,
            @Nullable Address from,
            @JsonProperty("größen") Map<String, Double> sizes) {}

    @EventType(value = "parcel.sent", version = "1.1.0")
    record Emptied() {}

    @EventType("form.filled")
    record Filled(
            @Nullable String k,
            @Nullable String c,
            @Nullable String j,
            @Nullable String a,
            @Nullable String i,
            @Nullable String e,
            @Nullable String h,
            @Nullable String b,
            @Nullable String g,
            @Nullable String d) {}

    @BeforeEach
    void accept() {
        contracts = ContractFolder.at(directory);
        contracts.accept(FORMAT, Sent.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void a_byte_order_mark_and_windows_line_ends_change_no_verdict(String charset) throws IOException {
        var clean = verdicts();

        for (var name : List.of(CONTRACT, SAMPLE)) {
            var text = "\uFEFF" + Files.readString(directory.resolve(name)).replace("\n", "\r\n");
            Files.write(directory.resolve(name), text.getBytes(Charset.forName(charset)));
        }

        assertThat(verdicts()).isEqualTo(clean);
    }

    @ParameterizedTest
    @CsvSource({"routingKey, r/utingKey", "1.0.0, one", "int64, int65", "'\"grams\" :', '\"gramz\" :'"})
    void a_damaged_contract_with_a_matching_checksum_is_refused_by_its_name(String good, String bad)
            throws IOException {
        edit(
                CONTRACT,
                text -> JsonMapper.shared()
                        .readValue(text.replace(good, bad), Contract.class)
                        .sealed());

        assertThatExceptionOfType(ContractException.class)
                .isThrownBy(() -> contracts.verify(FORMAT, Sent.class))
                .withMessageContaining(CONTRACT + " was changed");
    }

    @Test
    void sorted_keys_change_no_verdict() throws IOException {
        var clean = verdicts();

        edit(CONTRACT, SavedFilesTest::sorted);
        edit(SAMPLE, SavedFilesTest::sorted);

        assertThat(verdicts()).isEqualTo(clean);
    }

    @Test
    void sorted_keys_change_no_contract_with_many_optional_members() throws IOException {
        contracts.accept(FORMAT, Filled.class);
        var clean = contracts.versions("form.filled").toString();

        edit("form.filled/1.0.0.json", SavedFilesTest::sorted);

        assertThat(contracts.versions("form.filled")).hasToString(clean);
    }

    @Test
    void sorted_keys_change_no_verdict_on_a_file_that_does_not_record_its_order() throws IOException {
        var clean = verdicts();
        var earlier = contracts.versions("parcel.sent").getFirst().sealed();

        edit(CONTRACT, text -> sorted(earlier));

        assertThat(verdicts()).isEqualTo(clean);
    }

    @Test
    void sorted_keys_change_no_released_contract() throws IOException {
        var released = Checkout.file("compatibility", "9e1fd961", "contracts");
        for (var contract : ContractFolder.at(released).latest()) {
            var name = Path.of(contract.type(), contract.version() + ".json");
            Files.createDirectories(directory.resolve(contract.type()));
            Files.writeString(directory.resolve(name), sorted(Files.readString(released.resolve(name))));

            assertThat(contracts.versions(contract.type())).containsExactly(contract);
        }
    }

    @Test
    void a_new_file_has_the_checksum_that_earlier_releases_expect() throws IOException {
        assertThat(Contract.unsealed(Files.readString(directory.resolve(CONTRACT))))
                .isNotNull();
    }

    @Test
    void an_extension_in_capitals_hides_no_contract() throws IOException {
        var clean = verdicts();

        Files.move(directory.resolve(CONTRACT), directory.resolve(CONTRACT.replace(".json", ".JSON")));

        assertThat(verdicts()).isEqualTo(clean);
    }

    @Test
    void sorted_keys_hide_no_edit() throws IOException {
        edit(CONTRACT, text -> sorted(text.replace("int64", "int32")));

        assertRefused("1.0.0.json", "was changed after it was accepted");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".DS_Store",
                "._full.json",
                ".gitkeep",
                "Thumbs.db",
                "desktop.ini",
                "README.md",
                "full.json~",
                "full.json.orig",
                "#full.json#"
            })
    void files_of_other_programs_are_ignored(String name) throws IOException {
        var clean = verdicts();

        for (var folder : List.of("", "parcel.sent", "parcel.sent/1.0.0.samples"))
            Files.write(directory.resolve(folder).resolve(name), new byte[] {0, 0, 0, 1, (byte) 0xFF});

        assertThat(verdicts()).isEqualTo(clean);
    }

    @ParameterizedTest
    @ValueSource(strings = {CONTRACT, SAMPLE})
    void a_merge_marker_is_reported_with_file_and_line(String name) throws IOException {
        edit(name, text -> text.replaceFirst("\n", "\n<<<<<<< HEAD\n=======\n>>>>>>> other\n"));

        assertRefused(Path.of(name).toString(), "merge marker in line 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {CONTRACT, SAMPLE})
    void another_encoding_is_reported_with_file_and_line(String name) throws IOException {
        Files.writeString(directory.resolve(name), "{\n\"größen\":1}", ISO_8859_1);

        assertRefused(Path.of(name).toString(), "Save it as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\n\"a\":1,}", "{\n// note\n}", "{\"a\":1,\n\"a\":2}", "{}\n,\"more\":1", "{\n\"a\":"})
    void broken_json_is_reported_with_file_and_line(String text) throws IOException {
        for (var name : List.of(SAMPLE, CONTRACT)) {
            edit(name, before -> text);

            assertRefused(Path.of(name).toString(), "is not JSON, line 2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{}", "{\"seal\":[]}", "{\"acknowledged\":[],\"mustRoute\":true}"})
    void a_file_without_a_contract_is_reported_with_its_name(String text) throws IOException {
        edit(CONTRACT, before -> text);

        assertRefused(Path.of(CONTRACT).toString());
    }

    private void assertRefused(String... parts) {
        assertThatThrownBy(() -> contracts.verify(FORMAT, Sent.class))
                .isInstanceOf(ContractException.class)
                .hasMessageContainingAll(parts)
                .hasMessageNotContaining("upcaster");
    }

    /** Checks the unchanged record. Returns the report on a breaking one, and the page. */
    private List<String> verdicts() {
        contracts.verify(FORMAT, Sent.class);
        contracts.verifyUse(FORMAT, Sent.class);
        return List.of(
                String.valueOf(catchThrowable(() -> contracts.verify(FORMAT, Emptied.class))),
                ContractPage.html("parcels", contracts.latest()));
    }

    private void edit(String name, UnaryOperator<String> change) throws IOException {
        Files.writeString(directory.resolve(name), change.apply(Files.readString(directory.resolve(name))));
    }

    private static String sorted(String json) {
        return SORTING.writeValueAsString(SORTING.readTree(json));
    }
}

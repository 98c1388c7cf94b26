package dev.tidings.contracts;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A target of {@code scripts/fuzz}. A file is refused in one line that names it, or it holds a contract that equals
 * itself and reads back: as Tidings writes it, with sorted keys, and in UTF-16.
 */
public final class ContractFileFuzzer {

    private static final String NAME = "1.0.0.json";
    private static final JsonMapper SORTING =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    private ContractFileFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        Contract read;
        try {
            read = ContractFiles.contract(NAME, input);
        } catch (ContractException e) {
            assertThat(e.getMessage()).startsWith(NAME + " ").doesNotContain("\n", "\r", "\0", "\033");
            return;
        }
        assertThat(Verdict.of(List.of(read), read).change()).isEqualTo(Change.NONE);
        var written = ContractFiles.text(read);
        var sorted = SORTING.writeValueAsString(SORTING.readTree(written));
        for (var file : List.of(written.getBytes(UTF_8), sorted.getBytes(UTF_8), written.getBytes(UTF_16LE)))
            assertThat(ContractFiles.contract(NAME, file).sealed()).isEqualTo(read.sealed());
    }
}

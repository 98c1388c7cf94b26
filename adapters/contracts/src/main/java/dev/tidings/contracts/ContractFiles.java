package dev.tidings.contracts;

import dev.tidings.internal.text.LogText;
import dev.tidings.json.internal.JsonBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The files of contracts and samples, as editors, formatters, file managers and merges leave them. */
final class ContractFiles {

    private static final Pattern MERGE_MARKER = Pattern.compile("(?m)^(<{7}|={7}|>{7}|\\|{7})");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build();

    /** Hidden files, notes and backups. Any other name may be a sample, and must not be skipped in silence. */
    private static final Pattern FOREIGN = Pattern.compile(
            "(?is)[.#].*|thumbs\\.db|desktop\\.ini|readme(\\.txt)?|.*(~|\\.(md|bak|orig|rej|swp|tmp)|zone\\.identifier)");

    private ContractFiles() {}

    static boolean isForeign(Path file) {
        return FOREIGN.matcher(file.getFileName().toString()).matches();
    }

    /** Returns the content of a contract's file. */
    static String text(Contract contract) {
        var file = (ObjectNode) JSON.readTree(contract.sealed());
        KeyOrder.note(file);
        return JSON.writeValueAsString(file) + "\n";
    }

    /** @throws ContractException if the file cannot be read, or was edited */
    static Contract contract(Path folder, Path file) {
        return contract(folder.relativize(file).toString(), bytes(folder, file));
    }

    static Contract contract(String name, byte[] content) {
        var text = json(name, content);
        var contract = Contract.announced(text);
        if (contract == null && JSON.readTree(text) instanceof ObjectNode file) contract = KeyOrder.restored(file);
        if (contract != null) return contract;
        throw refusal(
                name,
                "was changed after it was accepted. Services may rely on it: undo the change, and accept a new version.");
    }

    /** @throws ContractException if the file cannot be read, or is not one JSON value */
    static String sample(Path folder, Path file) {
        return json(folder.relativize(file).toString(), bytes(folder, file));
    }

    static String json(String name, byte[] content) {
        String text;
        try {
            text = JsonBytes.textOf(content);
        } catch (IllegalArgumentException e) {
            throw refusal(name, String.valueOf(e.getMessage()));
        }
        if (text.isBlank()) throw refusal(name, "is empty.");
        var marker = MERGE_MARKER.matcher(text);
        if (marker.find())
            throw refusal(
                    name,
                    "has a merge marker in line "
                            + text.substring(0, marker.end()).lines().count() + ". Resolve the conflict.");
        try (var parser = JSON.createParser(text)) {
            try {
                parser.nextToken();
                parser.skipChildren();
                if (parser.nextToken() == null) return text;
                throw notJson(name, parser.currentLocation(), "A second value follows the first");
            } catch (JacksonException e) {
                throw notJson(name, parser.currentLocation(), e.getOriginalMessage());
            }
        }
    }

    private static ContractException notJson(String name, TokenStreamLocation at, String why) {
        return refusal(
                name, "is not JSON, line " + at.getLineNr() + ", column " + at.getColumnNr() + ": " + LogText.of(why));
    }

    private static byte[] bytes(Path folder, Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw refusal(folder.relativize(file).toString(), "cannot be read: " + e);
        }
    }

    private static ContractException refusal(String name, String why) {
        return new ContractException(List.of(name + " " + why));
    }
}

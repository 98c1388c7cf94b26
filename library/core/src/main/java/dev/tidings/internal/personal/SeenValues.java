package dev.tidings.internal.personal;

import dev.tidings.internal.text.HiddenTexts;
import dev.tidings.internal.text.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values that one piece of work has been given, and that the texts of its failure must omit. Not thread-safe. */
final class SeenValues {

    /** These limit the memory of work that reads a long stream. */
    private static final int MOST_CHARACTERS = 256 * 1024;

    private static final int MOST_DATA = 1_000;

    private final List<String> decrypted = new ArrayList<>();
    private final List<Data> data = new ArrayList<>();
    private int characters;

    private record Data(Object values, @Nullable String subject) {}

    /** @param value as the format has written it */
    void decrypted(String value) {
        if (characters >= MOST_CHARACTERS) return;
        characters += value.length();
        decrypted.add(value);
    }

    void add(Object values, @Nullable String subject) {
        if (data.size() < MOST_DATA) data.add(new Data(values, subject));
    }

    void addTo(SeenValues outer) {
        decrypted.forEach(outer::decrypted);
        for (var each : data) outer.add(each.values(), each.subject());
    }

    void hideIn(Throwable failure) {
        for (var each : data) HiddenTexts.hideData(failure, each.values(), each.subject());
        if (decrypted.isEmpty()) return;
        HiddenTexts.hide(
                failure,
                decrypted.stream()
                        .flatMap(value -> JsonValue.allIn(value).stream())
                        .map(JsonValue::text)
                        .collect(Collectors.toSet()));
    }
}

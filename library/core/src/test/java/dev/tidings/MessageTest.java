package dev.tidings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A message that subscribers would refuse cannot be built. */
class MessageTest {

    private static Message<String> message(Instant time, @Nullable String subject, Map<String, String> extensions) {
        return Message.builder("1", URI.create("/users"), "user.created", "Ada")
                .time(time)
                .subject(subject)
                .extensions(extensions)
                .build();
    }

    private static Message<String> about(@Nullable String subject) {
        return message(Instant.EPOCH, subject, Map.of());
    }

    private static Map<String, String> extensions(int count) {
        var extensions = new HashMap<String, String>();
        for (int i = 0; i < count; i++) extensions.put("x" + i, "v");
        return extensions;
    }

    @Test
    void a_subject_is_1_to_255_characters_or_none() {
        var longest = "s".repeat(255);

        assertThat(about(longest).subject()).isEqualTo(longest);
        assertThat(about(null).subject()).isNull();
        assertRefused("user.created: the subject must be 1 to 255 characters", () -> about(longest + "s"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a\nb", "a\u0000b", "a\u0085b"})
    void an_empty_or_unprintable_subject_is_refused(String subject) {
        assertRefused("user.created: the subject", () -> about(subject));
    }

    /** UTF-8 would replace it by another character, and a search for the subject would not find it. */
    @ParameterizedTest
    @ValueSource(strings = {"a\ud83d", "\ud83db", "\ude91", "\ude91\ud83d", "a\ud83d\ud83d\ude91"})
    void half_a_surrogate_pair_is_refused(String half) {
        assertRefused("user.created: the subject", () -> about(half));
        assertRefused("user.created: the extension tenant", () -> message(Instant.EPOCH, null, Map.of("tenant", half)));
    }

    @Test
    void a_whole_surrogate_pair_is_accepted() {
        assertThat(about("a\ud83e\ude91b").subject()).isEqualTo("a\ud83e\ude91b");
    }

    @Test
    void a_source_is_up_to_1024_bytes_long() {
        assertThat(from("/" + "s".repeat(1023)).source()).hasToString("/" + "s".repeat(1023));
        assertThat(from("/" + "é".repeat(511)).id()).isEqualTo("1");
        assertRefused("user.created: the source must be at most 1,024 bytes", () -> from("/" + "s".repeat(1024)));
        assertRefused("user.created: the source", () -> from("/" + "é".repeat(512)));
    }

    private static Message<String> from(String source) {
        return Message.builder("1", URI.create(source), "user.created", "Ada").build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-0001-12-31T23:59:59Z", "+10000-01-01T00:00:00Z"})
    void a_time_outside_the_years_0_to_9999_is_refused(String time) {
        assertRefused("user.created: the time", () -> message(Instant.parse(time), null, Map.of()));
    }

    @Test
    void an_extension_has_up_to_1024_printable_characters() {
        var longest = "x".repeat(1024);

        assertThat(message(Instant.EPOCH, null, Map.of("tenant", longest)).extensions())
                .containsEntry("tenant", longest);
        assertRefused(
                "user.created: the extension tenant",
                () -> message(Instant.EPOCH, null, Map.of("tenant", longest + "x")));
        assertRefused(
                "user.created: the extension tenant", () -> message(Instant.EPOCH, null, Map.of("tenant", "a\tb")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Tenant", "with_dash", "abcdefghijklmnopqrstu", "subject"})
    void an_invalid_extension_name_is_refused(String name) {
        assertRefused("user.created: an extension", () -> message(Instant.EPOCH, null, Map.of(name, "v")));
    }

    @Test
    void up_to_32_extensions_are_allowed_beside_the_trace() {
        var most = extensions(32);
        most.put("traceparent", "t");
        most.put("tracestate", "s");

        assertThat(message(Instant.EPOCH, null, most).extensions()).hasSize(34);
        assertRefused(
                "user.created: a message can have at most 32 extensions",
                () -> message(Instant.EPOCH, null, extensions(33)));
    }

    @ParameterizedTest
    @CsvSource({"'a b',1,", "1,'a b',", "1,1,'a b'"})
    void ids_are_visible_ascii(String id, String correlationId, @Nullable String causationId) {
        assertRefused(
                "user.created: the ",
                () -> Message.builder(id, URI.create("/users"), "user.created", "Ada")
                        .correlationId(correlationId)
                        .causationId(causationId)
                        .build());
    }

    private static void assertRefused(String message, ThrowingCallable making) {
        assertThatIllegalArgumentException().isThrownBy(making).withMessageStartingWith(message);
    }
}

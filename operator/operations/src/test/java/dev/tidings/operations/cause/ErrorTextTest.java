package dev.tidings.operations.cause;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorTextTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        order 404 is unknown                          | order 503 is unknown
        no order ord-7f3a.                            | no order ord-beef.
        no user 0194f1c2-3b1e-4d0a-9a55-0c2f6d1e8b77  | no user 6F1C0F0E-3B1E-4D0A-9A55-0C2F6D1E8B77
        invalid address <ada@example.org>             | invalid address <grace.h+x@example.com>
        can't find 'Ada Lovelace'                     | can't find 'grace'
        Key (name)=(ada) already exists               | Key (name)=(grace) already exists
        GET https://example.org/users/ada failed      | GET https://example.org/users/grace failed
        no answer from 10.0.0.1:25 in 301 ms          | no answer from 10.0.0.22:587 in 5 ms
        unknown items [1, 2, 3]                       | unknown items [4]
            Failing row contains (Hana, null)             | Failing row contains (Ada Lovelace, null)
            name: is blank, age: is low                   | age: is low, name: is blank
        $.data.lines[2].sku is missing                | $.data.lines[13].sku is missing
        """)
    void values_do_not_split_a_cause(String one, String other) {
        assertThat(ErrorText.words(one)).isEqualTo(ErrorText.words(other));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        invalid address ada@example.org   | mailbox full ada@example.org
        HTTP 404                          | HTTP 503
            Cannot invoke "String.trim()"     | Cannot invoke "String.length()"
            400: {"code":"card_declined"}     | 400: {"code":"api_key_expired"}
            relation "bills" does not exist   | relation "taxes" does not exist
            through Order["qty"]              | through Order["price"]
            I/O error for "https://pay.org/a" | I/O error for "https://tax.org/a"
        failed, statusCode=404            | failed, statusCode=503
        the server responded with 404     | the server responded with 503
        [404] during [GET]                | [503] during [GET]
        refused: "mailbox is full"        | refused: "no such user"
        400: "{"error":"mailbox_full"}"   | 400: "{"error":"bad_address"}"
        $.data.line1 is missing           | $.data.line2 is missing
        订单17不存在                       | 订单17已取消
        """)
    void words_and_status_codes_split_a_cause(String one, String other) {
        assertThat(ErrorText.words(one)).isNotEqualTo(ErrorText.words(other));
    }

    @Test
    void the_place_at_which_a_long_text_was_cut_does_not_split_a_cause() {
        var start = "a long text ".repeat(40);

        assertThat(ErrorText.words(start + "en…")).isEqualTo(ErrorText.words(start + "ends he…"));
    }
}

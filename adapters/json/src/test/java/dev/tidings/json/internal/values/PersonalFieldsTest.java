package dev.tidings.json.internal.values;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.ConfigurationException;
import dev.tidings.Personal;
import dev.tidings.json.CloudEventsJson;
import org.junit.jupiter.api.Test;

class PersonalFieldsTest {

    interface Contact {}

    static final class Phone implements Contact {
        @Personal
        private final String number = "555 0100";

        public String getNumber() {
            return number;
        }
    }

    record Customer(Contact contact) {}

    @Test
    void a_personal_field_of_a_class_that_no_declaration_names_is_never_written() {
        assertThatThrownBy(() -> CloudEventsJson.format().encodeData(new Customer(new Phone())))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("Phone.number has @Personal");
    }
}

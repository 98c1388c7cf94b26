package dev.tidings.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Which settings of a queue drop messages. */
class QueuePoliciesTest {

    @ParameterizedTest
    @ValueSource(strings = {"delivery-limit", "message-ttl", "expires", "max-length", "max-length-bytes"})
    void each_limit_is_named_with_its_source(String key) {
        assertThat(judge("'policy':'p','operator_policy':'o','effective_policy_definition':{'" + key + "':5}"))
                .singleElement()
                .asString()
                .startsWith("policy p or operator policy o sets " + key + " to 5: ");
        assertThat(judge("'effective_policy_definition':{},'arguments':{'x-" + key + "':5}"))
                .singleElement()
                .asString()
                .startsWith("an argument of the queue sets " + key + " to 5: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "{'delivery-limit':-1}", "{'max-length':5,'overflow':'reject-publish'}"})
    void a_policy_that_drops_nothing_is_no_finding(String definition) {
        assertThat(judge("'arguments':{'x-delivery-limit':1000000000},'effective_policy_definition':" + definition))
                .isEmpty();
    }

    @Test
    void the_default_limit_of_rabbitmq_4_is_named() {
        assertThat(judge("'effective_policy_definition':{},'delivery_limit':20"))
                .singleElement()
                .asString()
                .startsWith("the broker's default sets delivery-limit to 20");
    }

    @Test
    void a_queue_without_statistics_is_not_called_safe() {
        assertThat(judge("'name':'q'")).singleElement().asString().startsWith("policies not checked");
    }

    private static List<String> judge(String fields) {
        var queue = JsonMapper.shared().readTree("{" + fields.replace('\'', '"') + "}");
        return QueuePolicies.judge("q", queue).stream().map(Finding::what).toList();
    }
}

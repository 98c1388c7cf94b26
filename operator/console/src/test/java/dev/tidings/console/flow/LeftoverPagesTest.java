package dev.tidings.console.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.console.TestConsole;
import dev.tidings.console.sample.Rows;
import dev.tidings.postgres.PostgresBroker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestConsole.Extension.class)
@Tag("faults")
class LeftoverPagesTest {

    @Test
    void an_operator_sees_what_waits_and_discards_it_only_with_consent(TestConsole console) {
        Rows.of(console, TestConsole.ORDERS).deadLetters("old", "Boom", 2);
        console.database().execute(PostgresBroker.script(PostgresBroker.DEFAULT_SCHEMA));
        console.database().execute("""
            select tidings_broker.declare_topology('{bells}', '{tower,tower.dlq,old,old.dlq}', '{}',
                '{bells,bells,bells}', '{tower,tower,old}', '{rung,cracked,cast}', '{null,null,null}');
            delete from orders.outbox_relay;
            insert into orders.service_queue values ('urn:a', 'tower', null, true), ('urn:a', 'old', null, true);
            insert into orders.service_binding values ('urn:a', 'tower', 'rung', 'bells', 'rung'),
                ('urn:a', 'tower', 'cracked', 'bells', 'cracked'), ('urn:a', 'old', 'cast', 'bells', 'cast');
            insert into orders.service_declaration values ('one', 'urn:a', 'postgresql', '{tower}', '{}',
                '{tower rung bells rung}', false, now() + interval '1 day')""");

        var operator = console.operator();
        var form = operator.page("flow/leftovers").expectFirst("form[action$=remove]");

        assertThat(form.text()).contains("2 in the store, 0 on the broker");
        assertThat(console.viewer().page("flow/leftovers").select("main form")).isEmpty();
        assertThat(operator.submit(form, "why", "obsolete").status()).isEqualTo(409);
        assertThat(operator.submit(form, "discard", "on").status()).isEqualTo(400);
        assertThat(operator.submit(form, "discard", "on", "why", "obsolete").notice())
                .isEqualTo("Removed: old. Discarded messages: 2.");
        assertThat(operator.json("api/v1/queues/leftovers")
                        .at("/leftovers/0/bindings/0/type")
                        .asString())
                .isEqualTo("cracked");
        operator.postJson("api/v1/queues/unbind", "{\"service\": \"orders\", \"queue\": \"tower\"}")
                .ok();
        assertThat(operator.page("flow/leftovers").text()).contains("Nothing is left over");
        assertThat(console.database().strings("select what from orders.operator_audit order by id"))
                .containsExactly("queues remove", "queues unbind");
    }
}

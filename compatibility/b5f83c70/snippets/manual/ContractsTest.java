package manual;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Upcaster;
import dev.tidings.contracts.ContractException;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guides to changing an event. */
class ContractsTest extends Frame {

    interface First {
        @EventType("customer.joined")
        record CustomerJoined(@Subject String customer, String email) {}
    }

    interface Second {
        @EventType(value = "customer.joined", version = "1.1.0")
        record CustomerJoined(@Subject String customer, String email, String language) {}
    }

    interface Third {
        @EventType("customer.joined.v2")
        record CustomerJoined(@Subject String customer, List<String> emails) {}
    }

    @Test
    void records_keep_their_contracts(@TempDir Path contracts) {
        var format = CloudEventsJson.format();
        ContractFolder.at(contracts).accept(format, First.CustomerJoined.class);

        ContractFolder.at(contracts).verify(format, First.CustomerJoined.class);
        ContractFolder.at(contracts).verifyUse(format, First.CustomerJoined.class);

        assertThatThrownBy(() -> ContractFolder.at(contracts).verify(format, Third.CustomerJoined.class))
                .isInstanceOf(ContractException.class);
    }

    @Test
    void an_upcaster_completes_an_old_event() {
        var format = CloudEventsJson.format()
                .upcasting(List.of(Upcaster.to("customer.joined", "1.1.0", data -> data.put("language", "en"))));
        start(service(memory.connect(), format)
                .source("urn:manual:new")
                .store(PostgresStore.of(dataSource, schema + "_new").migrate())
                .subscribe(Subscription.of("mail").on(Second.CustomerJoined.class, noting())));
        builder.announceContracts(new RecordContracts());
        start(builder.types(First.CustomerJoined.class));

        publish(new First.CustomerJoined("ada", "ada@example.org"));

        expect(new Second.CustomerJoined("ada", "ada@example.org", "en"));
    }
}

package dev.tidings.spring;

import dev.tidings.contracts.AsyncApi;
import dev.tidings.contracts.Contract;
import dev.tidings.contracts.ContractPage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spring.internal.messaging.ApplicationMessages;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * Endpoint {@code /actuator/asyncapi}: this application's messages, as AsyncAPI for tools and as a page for browsers.
 */
@WebEndpoint(id = "asyncapi")
public final class AsyncApiEndpoint {

    private final ApplicationMessages messages;
    private final MessageFormat format;
    private final String name;
    private final String version;
    private final String system;

    AsyncApiEndpoint(ApplicationMessages messages, MessageFormat format, String name, String version, String system) {
        this.messages = messages;
        this.format = format;
        this.name = name;
        this.version = version;
        this.system = system;
    }

    @ReadOperation(produces = "application/json")
    public String document() {
        return AsyncApi.document(name, version, contracts(messages.sent()), contracts(messages.received()), system);
    }

    @ReadOperation(produces = "text/html")
    public String page() {
        var all = Stream.concat(messages.sent().stream(), messages.received().stream())
                .distinct()
                .toList();
        return ContractPage.html(name, contracts(all));
    }

    private List<Contract> contracts(Collection<MessageType> types) {
        return types.stream().map(type -> Contract.of(type, format)).toList();
    }
}

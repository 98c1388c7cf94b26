package dev.tidings.cli.queue;

import dev.tidings.cli.access.Databases;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.queue.Unsent;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.services.Services;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** The services of all databases that the variables name. */
record AllPublishers(Map<String, String> variables, CommandLine command) {

    int withAllServices(Store store, Store.ServicesWork work) {
        return new Databases(variables, command).withAllServices(store, work);
    }

    Unsent.Publishers beside(Service service) {
        if (!new Databases(variables, command).areSeveral()) return Unsent.Publishers.beside(service);
        return question -> {
            try (var services = new Databases(variables, command)
                    .addTo(Services.builder(Duration.ofMinutes(1)), List.of())
                    .build()) {
                return services.ask(question);
            } catch (UnreachableException e) {
                return new Answers<>(List.of(), List.of(new Outage(e.address(), e.reason(), e.remedy())));
            }
        };
    }
}

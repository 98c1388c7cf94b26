package dev.tidings.cli.queue;

import dev.tidings.cli.access.Databases;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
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

    Unsent.Publishers beside(Service service) {
        if (variables.keySet().stream().noneMatch(key -> key.matches(EnvironmentVariables.DATABASE_URL + "_\\d+")))
            return Unsent.Publishers.beside(service);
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

package dev.tidings.console.contracts;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Refusal;
import dev.tidings.operations.contract.AnnouncedContract;
import dev.tidings.operations.contract.TypeUse;
import dev.tidings.operations.sample.Sample;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.services.OutageException;
import java.util.ArrayList;
import java.util.List;

/**
 * The model of a type's page.
 *
 * @param outages of the readers whose contracts could not be read
 */
public record TypePage(Sample sample, TypeUse use, List<AnnouncedContract> contracts, List<Outage> outages) {

    /** Asks only the services that announce the type, so a database that is down delays nothing. */
    static TypePage of(Call call, Sample sample) {
        var use = use(sample, call.text("type"));
        var contracts = new ArrayList<AnnouncedContract>();
        var outages = new ArrayList<Outage>();
        var announcers = use.readers().stream()
                .filter(reader -> !reader.versions().isEmpty())
                .map(TypeUse.Reader::service)
                .distinct()
                .toList();
        for (var name : announcers)
            try {
                var service = call.services().named(name).orElse(null);
                if (service == null) continue;
                var answers = call.services().ask(service, each -> AnnouncedContract.of(use.type(), each));
                answers.values().forEach(contracts::addAll);
                outages.addAll(answers.outages());
            } catch (OutageException e) {
                outages.add(e.outage());
            }
        return new TypePage(sample, use, contracts, outages);
    }

    private static TypeUse use(Sample sample, String type) {
        for (var each : sample.types()) if (each.type().equals(type)) return each;
        if (sample.isCurrent() && sample.outages().isEmpty())
            throw Refusal.notFound(
                    "No service publishes or reads " + type + ".", "The page Contracts lists all types.");
        return new TypeUse(type, List.of(), List.of());
    }
}

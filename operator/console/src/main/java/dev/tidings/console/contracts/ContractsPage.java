package dev.tidings.console.contracts;

import dev.tidings.operations.contract.TypeUse;
import dev.tidings.operations.sample.Sample;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The model of the page Contracts. */
public record ContractsPage(Sample sample, List<TypeUse> types, boolean isFiltered) {

    private static final int MOST_ROWS = 250;

    /** @param part a part of the type's name */
    static ContractsPage of(Sample sample, @Nullable String service, @Nullable String part) {
        var types = sample.types().stream()
                .filter(each -> service == null
                        || publishers(each).contains(service)
                        || readers(each).contains(service))
                .filter(each -> part == null || each.type().contains(part.strip()))
                .toList();
        return new ContractsPage(sample, types, service != null || part != null);
    }

    public List<TypeUse> rows() {
        return types.subList(0, Math.min(types.size(), MOST_ROWS));
    }

    public static List<String> publishers(TypeUse use) {
        return use.publishers().stream()
                .map(TypeUse.Publisher::service)
                .distinct()
                .toList();
    }

    public static List<String> readers(TypeUse use) {
        return use.readers().stream().map(TypeUse.Reader::service).distinct().toList();
    }
}

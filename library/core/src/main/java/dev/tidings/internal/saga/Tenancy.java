package dev.tidings.internal.saga;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.context.Propagation;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the sagas of tenants apart, whose keys may be equal.
 *
 * @param extension the part of the context that names the tenant; null if all tenants share the keys
 */
record Tenancy(@Nullable String extension) {

    /** The extension that the manual uses. */
    private static final String USUAL = "tenant";

    /** @throws ConfigurationException if the event of one tenant could end the wait of another */
    static Tenancy of(SagaDefinition<?> saga, Propagation propagation) {
        var declared = saga.keys().tenancy();
        if (declared != null) {
            if (declared.extension != null && !propagation.has(declared.extension))
                throw new ConfigurationException("Saga " + saga.name() + " runs within " + declared.extension
                        + ", but the application does not propagate that extension. Propagate it.");
            return declared;
        }
        var ofWait = saga.waitSteps().stream()
                .map(step -> step.options().extension())
                .filter(Objects::nonNull)
                .findFirst();
        if (ofWait.isPresent()) return new Tenancy(ofWait.get());
        if (propagation.has(USUAL)) return new Tenancy(USUAL);
        var others = propagation.namesButBaggage();
        if (others.isEmpty() || saga.awaited().isEmpty()) return new Tenancy(null);
        throw new ConfigurationException("Saga " + saga.name() + " version " + saga.version()
                + " waits for events, and the application propagates " + String.join(", ", others)
                + ". If keys are unique only within one of these, name it on the saga, as in .within(\""
                + others.getFirst() + "\"). Otherwise add .acrossTenants().");
    }

    /** Returns an empty text for no tenant. */
    String tenantIn(Map<String, String> context) {
        return extension == null ? "" : context.getOrDefault(extension, "");
    }
}

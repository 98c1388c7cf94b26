package dev.tidings.spring.internal.properties;

import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/** Spring Boot's SSL bundles, for any broker. */
public final class BrokerBundles {

    private static final Logger log = LoggerFactory.getLogger(BrokerBundles.class);

    private BrokerBundles() {}

    /** @param key the property that names the bundle */
    public static Supplier<SslBundle> bundle(ApplicationContext context, String key, String name) {
        var bundles = context.getBeanProvider(SslBundles.class).getIfAvailable();
        List<String> names = bundles == null ? List.of() : bundles.getBundleNames();
        if (bundles == null || !names.contains(name))
            throw new InvalidPropertyException(
                    key,
                    "is '" + name + "', which does not exist",
                    "Define it below spring.ssl.bundle" + (names.isEmpty() ? "." : ", or use one of " + names + "."));
        // Without a handler, Boot warns that a reload has no effect.
        bundles.addBundleUpdateHandler(
                name, updated -> log.info("SSL bundle {} reloaded; the next connection to the broker uses it", name));
        var unused = tried(
                key,
                "Correct the bundle " + name + ".",
                () -> bundles.getBundle(name).createSslContext());
        return () -> bundles.getBundle(name);
    }

    public static Supplier<SSLContext> tried(String key, String remedy, Supplier<SSLContext> supplier) {
        try {
            var unused = supplier.get();
            return supplier;
        } catch (IllegalStateException | IllegalArgumentException e) {
            // Only the class: an error about a key in PEM format can quote the key.
            var cause = NestedExceptionUtils.getMostSpecificCause(e);
            throw new InvalidPropertyException(
                    key, "gives no SSLContext: " + cause.getClass().getName(), remedy);
        }
    }
}

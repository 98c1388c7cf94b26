package dev.tidings.spring.internal.rabbitmq;

import dev.tidings.spring.internal.properties.BrokerBundles;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/** The certificates for TLS to the broker. Each supplier returns the current ones, and has worked once at the start. */
final class BrokerCertificates {

    private static final Logger log = LoggerFactory.getLogger(BrokerCertificates.class);

    private static final String SSL = "spring.rabbitmq.ssl";

    private final ApplicationContext context;

    BrokerCertificates(ApplicationContext context) {
        this.context = context;
    }

    /** Returns null for the JVM's certificates. */
    @Nullable
    Supplier<SSLContext> of(SpringRabbitProperties.Ssl ssl) {
        var bundle = ssl.bundle();
        if (StringUtils.hasText(bundle)) return ofBundle(SSL + ".bundle", bundle);
        if (!StringUtils.hasText(ssl.keyStore())
                && !StringUtils.hasText(ssl.trustStore())
                && !StringUtils.hasText(ssl.algorithm())) return null;
        return BrokerBundles.tried(SSL, "Correct its stores, their passwords and its algorithm.", () -> ofStores(ssl));
    }

    /** @param key the property that names the bundle */
    Supplier<SSLContext> ofBundle(String key, String name) {
        var bundle = BrokerBundles.bundle(context, key, name);
        if (bundle.get().getOptions().isSpecified())
            log.warn(
                    "the options of SSL bundle {} do not apply to the broker. Set jdk.tls.client.protocols and"
                            + " jdk.tls.client.cipherSuites instead",
                    name);
        return () -> bundle.get().createSslContext();
    }

    void warnOfDisabledChecks(SpringRabbitProperties.Ssl ssl) {
        if (!ssl.verifyHostname() || !ssl.validateServerCertificate())
            log.warn("Tidings always checks the broker's certificate and its host name. It ignores"
                    + " spring.rabbitmq.ssl.verify-hostname and spring.rabbitmq.ssl.validate-server-certificate");
    }

    private SSLContext ofStores(SpringRabbitProperties.Ssl ssl) {
        var keys = store("key-store", ssl.keyStore(), ssl.keyStoreType(), ssl.keyStorePassword());
        var trusted = store("trust-store", ssl.trustStore(), ssl.trustStoreType(), ssl.trustStorePassword());
        var stores = SslStoreBundle.of(keys, ssl.keyStorePassword(), trusted);
        return SslBundle.of(stores, SslBundleKey.NONE, null, ssl.algorithm()).createSslContext();
    }

    private @Nullable KeyStore store(String name, @Nullable String location, String type, @Nullable String password) {
        if (!StringUtils.hasText(location)) return null;
        try (var content = context.getResource(location).getInputStream()) {
            var store = KeyStore.getInstance(type);
            store.load(content, password == null ? null : password.toCharArray());
            return store;
        } catch (IOException | GeneralSecurityException e) {
            throw new InvalidPropertyException(
                    SSL + "." + name,
                    "cannot be read: " + e.getMessage(),
                    "Begin it with file: or classpath:, and check " + name + "-password and " + name + "-type.");
        }
    }
}

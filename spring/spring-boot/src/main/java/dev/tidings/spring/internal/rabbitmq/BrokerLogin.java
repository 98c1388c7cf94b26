package dev.tidings.spring.internal.rabbitmq;

import com.rabbitmq.client.impl.CredentialsProvider;
import dev.tidings.rabbitmq.RabbitAddress;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.rabbitmq.RabbitCredentials;
import dev.tidings.spring.internal.properties.BrokerUri;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/**
 * The broker's address and the secrets for it: from {@code tidings.broker.uri}, else from Boot's connection details,
 * else from {@code spring.rabbitmq.*}.
 *
 * @param credentials null for those of the address
 * @param sslContexts null for the JVM's certificates, and without TLS
 */
public record BrokerLogin(
        RabbitAddress address,
        @Nullable Supplier<RabbitCredentials> credentials,
        @Nullable Supplier<SSLContext> sslContexts) {

    private static final String BUNDLE_KEY = "tidings.broker.ssl-bundle";

    /** @throws InvalidPropertyException if no broker is configured, or a property is wrong */
    public static BrokerLogin of(TidingsProperties.Broker settings, ApplicationContext context) {
        if (StringUtils.hasText(settings.uri())) return ofUri(settings, context);
        if (StringUtils.hasText(settings.sslBundle()))
            throw new InvalidPropertyException(
                    BUNDLE_KEY,
                    "is set, but tidings.broker.uri is not",
                    "Set both, or use spring.rabbitmq.ssl.bundle instead.");
        var properties = SpringRabbitProperties.of(context.getEnvironment());
        var details = RabbitDetails.find(context);
        if (details != null) return ofDetails(details, properties, context);
        return properties.isSet() ? ofProperties(properties, context) : ofUri(settings, context);
    }

    RabbitBroker.Builder builder() {
        var builder = RabbitBroker.builder(address);
        if (credentials != null) builder.credentials(credentials);
        if (sslContexts != null) builder.sslContexts(sslContexts);
        return builder;
    }

    private static BrokerLogin ofUri(TidingsProperties.Broker settings, ApplicationContext context) {
        var address = BrokerUri.required(settings.uri());
        var bundle = settings.sslBundle();
        if (StringUtils.hasText(bundle) && !address.isSecure())
            throw new InvalidPropertyException(
                    BUNDLE_KEY, "is set, but tidings.broker.uri has no TLS", "Use amqps://, or remove the bundle.");
        boolean hasLogin = String.valueOf(settings.uri()).matches("(?is).*(@|auth_mechanism=external).*");
        var provided = hasLogin ? null : provided(context);
        return new BrokerLogin(
                address,
                provided == null || hasOtherBroker(context) ? null : provided,
                StringUtils.hasText(bundle) ? new BrokerCertificates(context).ofBundle(BUNDLE_KEY, bundle) : null);
    }

    /** The application's provider then belongs to Spring AMQP, and its secret must not reach the URI's broker. */
    static boolean hasOtherBroker(ApplicationContext context) {
        return SpringRabbitProperties.of(context.getEnvironment()).isSet() || RabbitDetails.find(context) != null;
    }

    static BrokerLogin ofDetails(RabbitDetails details, SpringRabbitProperties properties, ApplicationContext context) {
        var certificates = new BrokerCertificates(context);
        boolean hasBundle = details.hasSslBundle();
        boolean secure = hasBundle || properties.isSecure();
        var provided = provided(context);
        if (secure) certificates.warnOfDisabledChecks(properties.ssl());
        return new BrokerLogin(
                properties.address("The RabbitConnectionDetails bean", secure, details.hosts(), details.virtualHost()),
                provided != null ? provided : details::credentials,
                hasBundle ? details::sslContext : secure ? certificates.of(properties.ssl()) : null);
    }

    private static BrokerLogin ofProperties(SpringRabbitProperties properties, ApplicationContext context) {
        var certificates = new BrokerCertificates(context);
        var provided = provided(context);
        if (properties.isSecure()) certificates.warnOfDisabledChecks(properties.ssl());
        return new BrokerLogin(
                properties.address(),
                // Binds again, because a property source such as a vault's can change.
                provided != null
                        ? provided
                        : () -> SpringRabbitProperties.of(context.getEnvironment())
                                .credentials(),
                properties.isSecure() ? certificates.of(properties.ssl()) : null);
    }

    /** Uses the bean that Boot gives to Spring AMQP. Returns null if there is none. */
    private static @Nullable Supplier<RabbitCredentials> provided(ApplicationContext context) {
        var provider = context.getBeanProvider(CredentialsProvider.class).getIfUnique();
        if (provider == null) return null;
        return () -> {
            provider.refresh(); // otherwise a provider of tokens returns its first one for ever
            return new RabbitCredentials(provider.getUsername(), provider.getPassword());
        };
    }
}

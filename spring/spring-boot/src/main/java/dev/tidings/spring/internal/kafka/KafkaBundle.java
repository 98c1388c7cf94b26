package dev.tidings.spring.internal.kafka;

import static java.util.Objects.requireNonNull;

import java.security.KeyStore;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;

/** An SSL bundle for Kafka's clients. Each new connection uses the current certificates. */
record KafkaBundle(Supplier<SslBundle> current) {
    private static final String KEY = "ssl.tidings.bundle";

    /** Returns the Kafka properties that make a client use the bundle. */
    static Map<String, Object> properties(Supplier<SslBundle> current) {
        return Map.of("ssl.engine.factory.class", Engines.class, KEY, new KafkaBundle(current));
    }

    /** Public only because Kafka creates it by reflection. Boot 4 has such a class only together with Spring Kafka. */
    public static final class Engines implements SslEngineFactory {
        private @Nullable KafkaBundle bundle;

        @Override
        public void configure(Map<String, ?> properties) {
            bundle = (KafkaBundle) properties.get(KEY);
        }

        @Override
        public SSLEngine createClientSslEngine(String host, int port, String hostNameCheck) {
            var current = requireNonNull(bundle).current().get();
            var engine = current.createSslContext().createSSLEngine(host, port);
            engine.setUseClientMode(true);
            var parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm(hostNameCheck);
            var options = current.getOptions();
            if (options.getCiphers() != null) parameters.setCipherSuites(options.getCiphers());
            if (options.getEnabledProtocols() != null) parameters.setProtocols(options.getEnabledProtocols());
            engine.setSSLParameters(parameters);
            return engine;
        }

        @Override
        public SSLEngine createServerSslEngine(String host, int port) {
            throw new UnsupportedOperationException("Tidings is only a client of Kafka.");
        }

        @Override
        public boolean shouldBeRebuilt(Map<String, Object> properties) {
            return false;
        }

        @Override
        public Set<String> reconfigurableConfigs() {
            return Set.of();
        }

        @Override
        public @Nullable KeyStore keystore() {
            return requireNonNull(bundle).current().get().getStores().getKeyStore();
        }

        @Override
        public @Nullable KeyStore truststore() {
            return requireNonNull(bundle).current().get().getStores().getTrustStore();
        }

        @Override
        public void close() {}
    }
}

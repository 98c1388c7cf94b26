package dev.tidings.spring.internal.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.spring.internal.properties.BootVersion;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * One element of {@code spring.rabbitmq.addresses}: {@code [amqp[s]://][user[:password]@]host[:port][/vhost]}. Parts that
 * it does not have are null.
 *
 * @param node host and port
 */
record SpringRabbitAddress(
        @Nullable Boolean secure,
        @Nullable String user,
        @Nullable String password,
        String node,
        @Nullable String virtualHost) {

    static final String KEY = "spring.rabbitmq.addresses";

    /** A second @ does not match: the rest of a password would become the host, which the log shows. */
    private static final Pattern FORM = Pattern.compile(
            "(?:amqp(?<tls>s?)://)?+(?:(?<user>[^:@]*)(?::(?<password>[^@]*))?@)?(?<node>[^/@]+)(?:/(?<vhost>[^@?]*))?");

    static SpringRabbitAddress of(String text) {
        return of(text, BootVersion.IN_USE);
    }

    static SpringRabbitAddress of(String text, BootVersion boot) {
        var parts = FORM.matcher(text.strip());
        if (!parts.matches()) throw invalid();
        var tls = parts.group("tls");
        return new SpringRabbitAddress(
                tls == null ? null : !tls.isEmpty(),
                decoded(parts.group("user"), boot),
                decoded(parts.group("password"), boot),
                parts.group("node"),
                decoded(parts.group("vhost"), boot));
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return node;
    }

    private static @Nullable String decoded(@Nullable String text, BootVersion boot) {
        if (text == null || !boot.decodesAddresses()) return text;
        try {
            return StringUtils.uriDecode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid(); // without the cause, which quotes the text
        }
    }

    private static InvalidPropertyException invalid() {
        return new InvalidPropertyException(
                KEY,
                "has an address that cannot be read",
                "Write each as host:port or amqp://user:password@host:port/vhost. Set a password with special"
                        + " characters in spring.rabbitmq.password. For parameters such as auth_mechanism, use"
                        + " tidings.broker.uri.");
    }
}

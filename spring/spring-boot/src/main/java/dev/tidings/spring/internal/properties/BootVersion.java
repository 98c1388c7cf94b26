package dev.tidings.spring.internal.properties;

import org.springframework.boot.SpringBootVersion;

/** The generation of Spring Boot, 3 or 4. */
public record BootVersion(int major) {

    public static final BootVersion IN_USE =
            new BootVersion(SpringBootVersion.getVersion().startsWith("3.") ? 3 : 4);

    /** Returns whether Boot percent-decodes user, password and vhost in {@code spring.rabbitmq.addresses}. */
    public boolean decodesAddresses() {
        return major >= 4;
    }
}

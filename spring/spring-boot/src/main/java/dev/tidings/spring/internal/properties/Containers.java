package dev.tidings.spring.internal.properties;

import org.springframework.boot.SpringBootVersion;

/** In Spring Boot 4, Docker Compose and Testcontainers give an address only if Boot's starter for that server is present. */
public final class Containers {

    private Containers() {}

    /** Returns a further sentence for an error about a missing address; empty if the application has no containers. */
    public static String advice(String transport) {
        boolean hasContainers = ClassPath.has("org.springframework.boot.docker.compose.core.DockerCompose")
                || ClassPath.has("org.springframework.boot.testcontainers.service.connection.ServiceConnection");
        return hasContainers ? advice(transport, SpringBootVersion.getVersion()) : "";
    }

    static String advice(String transport, String bootVersion) {
        if (bootVersion.startsWith("3.")) return "";
        var starter = transport.equals("rabbitmq") && bootVersion.matches("4\\.[01]\\..*") ? "amqp" : transport;
        return " To take it from Docker Compose or @ServiceConnection, add spring-boot-starter-" + starter + ".";
    }
}

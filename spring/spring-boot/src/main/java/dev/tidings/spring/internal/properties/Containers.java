package dev.tidings.spring.internal.properties;

/** Docker Compose and Testcontainers give an address only if Boot's module for that server is present. */
public final class Containers {

    private Containers() {}

    /** Returns a further sentence for an error about a missing address; empty if the application has no containers. */
    public static String advice(String starter) {
        boolean hasContainers = ClassPath.has("org.springframework.boot.docker.compose.core.DockerCompose")
                || ClassPath.has("org.springframework.boot.testcontainers.service.connection.ServiceConnection");
        return hasContainers ? " To take it from Docker Compose or @ServiceConnection, add " + starter + "." : "";
    }
}

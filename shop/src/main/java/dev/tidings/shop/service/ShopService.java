package dev.tidings.shop.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * A reference service: its Spring configuration, and the name of its {@code <name>.yaml}, which extends
 * {@code shop.yaml}. Several services can run in one JVM, each with its own Spring context.
 */
public record ShopService(String name, Class<?> configuration) {

    /** Each application sets up the JVM's one log before it creates its context. That is not thread-safe. */
    private static final ReentrantLock LOG_SET_UP = new ReentrantLock();

    /**
     * Starts the service; it runs until the result is closed.
     *
     * @param settings Spring properties that override the environment and {@code <name>.yaml}
     * @throws ServiceStartException if the start fails for a known reason
     */
    public Running start(Map<String, String> settings) {
        return start(settings, () -> {});
    }

    /**
     * Does the same as {@link #start(Map)}. Several threads may start services at the same time.
     *
     * @param beforeOpening runs when all beans exist, before the service takes requests and messages
     */
    public Running start(Map<String, String> settings, Runnable beforeOpening) {
        return new Running(run(settings, false, beforeOpening));
    }

    /** Starts the service as the only one of this process; it stops with the process. */
    public Running startAlone() {
        return new Running(run(Map.of(), true, () -> {}));
    }

    private ConfigurableApplicationContext run(Map<String, String> settings, boolean alone, Runnable beforeOpening) {
        var application = new SpringApplication(configuration);
        application.setMainApplicationClass(configuration);
        application.setBannerMode(Banner.Mode.OFF);
        application.setRegisterShutdownHook(alone);
        application.addListeners(new RequiredSettings());
        application.addInitializers(context -> {
            leaveLogSetUp();
            context.getBeanFactory().registerSingleton("beforeOpening", new Opening(beforeOpening));
        });
        var arguments = new ArrayList<>(List.of("--spring.config.name=shop," + name));
        settings.forEach((property, value) -> arguments.add("--" + property + "=" + value));
        LOG_SET_UP.lock();
        try {
            return application.run(arguments.toArray(String[]::new));
        } catch (RuntimeException e) {
            var explained = StartFailures.explained(name, e);
            throw explained == null ? e : explained;
        } finally {
            leaveLogSetUp();
        }
    }

    private static void leaveLogSetUp() {
        if (LOG_SET_UP.isHeldByCurrentThread()) LOG_SET_UP.unlock();
    }

    /** The first part of a context that Spring starts. */
    private record Opening(Runnable before) implements SmartLifecycle {

        @Override
        public void start() {
            before.run();
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }

        @Override
        public int getPhase() {
            return Integer.MIN_VALUE;
        }
    }

    public record Running(ConfigurableApplicationContext context) implements AutoCloseable {

        /** Returns the port on which the service listens, also if 0 was configured. */
        public int port() {
            var server = ((WebServerApplicationContext) context).getWebServer();
            if (server == null) throw new IllegalStateException("no web server runs");
            return server.getPort();
        }

        /** Finishes current requests and messages within their time limits, then stops. Idempotent. */
        @Override
        public void close() {
            context.close();
        }
    }
}

package dev.tidings.spring.internal.console;

import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/** Logs where the console is. The port is known only after the web server has started. */
final class ConsoleAddress implements ApplicationListener<ApplicationReadyEvent> {
    private static final Logger log = LoggerFactory.getLogger(ConsoleAddress.class);

    private final String path;

    /** @param path with the application's context path */
    ConsoleAddress(String path) {
        this.path = path;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        log.info("the console is at {}{}/", origin(event.getApplicationContext().getEnvironment()), path);
    }

    /** Returns nothing in a container that the application has not started itself. */
    private static String origin(Environment environment) {
        var port = environment.getProperty("local.server.port");
        if (port == null) return "";
        boolean isSecure = Stream.of("bundle", "key-store", "certificate")
                        .anyMatch(key -> environment.containsProperty("server.ssl." + key))
                && environment.getProperty("server.ssl.enabled", Boolean.class, true);
        var host = environment.getProperty("server.address", "");
        if (host.matches("[0.:]*")) host = "localhost"; // each interface
        return (isSecure ? "https://" : "http://") + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}

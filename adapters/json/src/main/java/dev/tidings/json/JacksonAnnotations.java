package dev.tidings.json;

import dev.tidings.ConfigurationException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.json.JsonMapper;

/**
 * The check that {@code jackson-annotations} is new enough. Jackson 2 and 3 share that jar, so a BOM for Jackson 2 can
 * choose a version that is too old.
 */
final class JacksonAnnotations {

    private static final Logger log = LoggerFactory.getLogger(CloudEventsJson.class);

    /** Jackson 3.0 goes with annotations 2.20, 3.1 with 2.21, and so on. */
    private static final int FIRST_MINOR = 20;

    private static volatile boolean isChecked;

    record Sample(Map<String, String> values) {}

    private JacksonAnnotations() {}

    /**
     * Logs an error if Jackson cannot write. That is no reason to refuse the start, because a program may only read.
     *
     * @throws ConfigurationException if Jackson cannot work at all
     */
    static void check() {
        if (isChecked) return;
        JsonMapper mapper;
        try {
            mapper = JsonMapper.builder().build();
        } catch (LinkageError e) {
            throw explain(e);
        }
        try {
            mapper.writeValueAsString(new Sample(Map.of("a", "b")));
        } catch (LinkageError e) {
            if (isAboutThem(e)) log.error("this program may fail to publish. {}", advice());
        }
        isChecked = true;
    }

    /** Returns the exception to throw in place of an error about the annotations. Throws any other error again. */
    static ConfigurationException explain(LinkageError error) {
        if (!isAboutThem(error)) throw error;
        return new ConfigurationException(advice(), error);
    }

    private static boolean isAboutThem(LinkageError error) {
        return String.valueOf(error.getMessage()).replace('/', '.').contains("com.fasterxml.jackson.annotation.");
    }

    private static String advice() {
        var needed = "2." + (FIRST_MINOR + PackageVersion.VERSION.getMinorVersion());
        return "Jackson " + PackageVersion.VERSION + " needs jackson-annotations " + needed
                + " or newer, and the application has an older version. Add com.fasterxml.jackson.core:jackson-annotations:"
                + needed + " to its dependencies. Jackson 2 works with that version too.";
    }
}

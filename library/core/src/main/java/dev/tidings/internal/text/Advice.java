package dev.tidings.internal.text;

/** Words a remedy for the way in which the application has set Tidings up. Only for errors, because it walks the stack. */
public final class Advice {

    private Advice() {}

    /** Returns the second text if the starter is present, and the call has come through it or through Spring. */
    public static String either(String withBuilder, String withSpring) {
        boolean isSpring = Advice.class.getResource("/dev/tidings/spring/Subscribe.class") != null
                && StackWalker.getInstance()
                        .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                                .anyMatch(name -> name.startsWith("dev.tidings.spring.")
                                        || name.startsWith("org.springframework.")));
        return isSpring ? withSpring : withBuilder;
    }

    public static String addStore() {
        return either(
                "Add one: Tidings.builder().store(…).",
                "Add spring-boot-starter-jdbc, set spring.datasource.url, and leave tidings.store.enabled on."
                        + " If you have, this context has no DataSource: a test or an exclusion may leave out DataSourceAutoConfiguration.");
    }

    /** @param type the simple name of an annotated record */
    public static String register(String type) {
        return either(
                "Add it with Tidings.builder().types(" + type + ".class).",
                "Put it below the application's package, or list all packages with messages in tidings.scan-packages."
                        + " That property replaces the application's package. A test needs it if it does not start the @SpringBootApplication.");
    }
}

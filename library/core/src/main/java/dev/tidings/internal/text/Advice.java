package dev.tidings.internal.text;

/** Words a remedy for the way in which the application has set Tidings up. Only for errors, because it walks the stack. */
public final class Advice {

    private Advice() {}

    /** Returns the second text if the call has come through the Spring Boot starter. */
    public static String either(String withBuilder, String withSpring) {
        boolean isSpring = StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith("dev.tidings.spring.")));
        return isSpring ? withSpring : withBuilder;
    }

    public static String addStore() {
        return either(
                "Add one: Tidings.builder().store(…).",
                "Add spring-boot-starter-jdbc, set spring.datasource.url, and leave tidings.store.enabled on.");
    }

    /** @param type the simple name of an annotated record */
    public static String register(String type) {
        return either(
                "Add it with Tidings.builder().types(" + type + ".class).",
                "Put it below the application's package, or list all packages with messages in tidings.scan-packages.");
    }
}

package dev.tidings.spring.internal.transaction;

import org.springframework.security.core.context.SecurityContextHolder;

/** The user of a thread in Spring Security. Use it only if that is on the class path. */
final class Logins {

    private Logins() {}

    /** Returns a step that gives the thread its present user back. */
    @SuppressWarnings("ReferenceEquality") // a handler may have replaced the context, or changed it
    static Runnable keep() {
        var context = SecurityContextHolder.getContext();
        var user = context.getAuthentication();
        return () -> {
            if (context.getAuthentication() != user) context.setAuthentication(user);
            if (SecurityContextHolder.getContext() != context) SecurityContextHolder.setContext(context);
        };
    }
}

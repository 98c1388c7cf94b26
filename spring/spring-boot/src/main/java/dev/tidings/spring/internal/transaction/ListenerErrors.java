package dev.tidings.spring.internal.transaction;

import static java.util.Objects.requireNonNull;

import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.util.ErrorHandler;
import org.springframework.util.ReflectionUtils;

/** Wraps the application's handler for the exceptions of listeners. If it swallows a failed publish, nothing commits. */
public record ListenerErrors(ErrorHandler own) implements ErrorHandler {

    public static void watch(ApplicationEventMulticaster multicaster) {
        if (!(multicaster instanceof SimpleApplicationEventMulticaster simple)) return;
        var getter =
                requireNonNull(ReflectionUtils.findMethod(SimpleApplicationEventMulticaster.class, "getErrorHandler"));
        ReflectionUtils.makeAccessible(getter); // it is protected
        if (ReflectionUtils.invokeMethod(getter, simple) instanceof ErrorHandler own)
            simple.setErrorHandler(new ListenerErrors(own));
    }

    @Override
    public void handleError(Throwable failure) {
        own.handleError(failure);
        var current = SpringTransaction.writing();
        if (current != null && current.owner().failures().isOfPublish(failure)) current.publishFailedUnseen(failure);
    }
}

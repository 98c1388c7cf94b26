package dev.tidings.rabbitmq;

import com.rabbitmq.client.impl.Frame;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * Type and channel of a frame. They are fields in older versions of the client, such as the one that Spring Boot
 * chooses, and methods in newer ones.
 */
final class FrameParts {

    private static final MethodHandle TYPE = reader("getType", "type");
    private static final MethodHandle CHANNEL = reader("getChannel", "channel");

    private FrameParts() {}

    static int typeOf(Frame frame) {
        return read(TYPE, frame);
    }

    static int channelOf(Frame frame) {
        return read(CHANNEL, frame);
    }

    private static MethodHandle reader(String method, String field) {
        var lookup = MethodHandles.publicLookup();
        try {
            return lookup.findVirtual(Frame.class, method, MethodType.methodType(int.class));
        } catch (ReflectiveOperationException newer) {
            try {
                return lookup.findGetter(Frame.class, field, int.class);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Unknown version of the RabbitMQ client: a frame has no " + field, e);
            }
        }
    }

    @SuppressWarnings("CatchingUnchecked") // a method handle declares Throwable, and these throw nothing
    private static int read(MethodHandle handle, Frame frame) {
        try {
            return (int) handle.invokeExact(frame);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}

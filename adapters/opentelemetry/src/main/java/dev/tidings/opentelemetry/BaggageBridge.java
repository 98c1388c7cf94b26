package dev.tidings.opentelemetry;

import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.context.Context;
import java.util.HashMap;

/** Moves OpenTelemetry's baggage from the publisher's thread into a message, and from there to the handler's thread. */
final class BaggageBridge implements MessageInterceptor {

    private static final String BAGGAGE = "baggage";
    private static final W3CBaggagePropagator W3C = W3CBaggagePropagator.getInstance();

    @Override
    public PublishOptions publishing(Record data, PublishOptions options) {
        if (options.extensions().containsKey(BAGGAGE)) return options;
        var carrier = new HashMap<String, String>();
        W3C.inject(Context.current(), carrier, (unused, key, value) -> carrier.put(key, value));
        var baggage = carrier.get(BAGGAGE);
        return baggage == null ? options : options.extension(BAGGAGE, baggage);
    }

    @Override
    @SuppressWarnings("try") // the scope ends with the block
    public void handling(Message<?> message, Next next) throws Exception {
        var context = W3C.extract(Context.current(), message.extensions(), TraceParent.Getter.INSTANCE);
        try (var scope = context.makeCurrent()) {
            next.run();
        }
    }
}

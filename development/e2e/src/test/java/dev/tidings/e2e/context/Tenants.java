package dev.tidings.e2e.context;

import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import org.jspecify.annotations.Nullable;

// snippet: context-interceptor
final class Tenants implements MessageInterceptor {

    static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();

    @Override
    public PublishOptions publishing(Record data, PublishOptions options) {
        var tenant = CURRENT.get();
        return tenant == null ? options : options.extension("tenant", tenant);
    }

    @Override
    public void handling(Message<?> message, Next next) throws Exception {
        CURRENT.set(message.extensions().get("tenant"));
        try {
            next.run();
        } finally {
            CURRENT.remove();
        }
    }
}
// end

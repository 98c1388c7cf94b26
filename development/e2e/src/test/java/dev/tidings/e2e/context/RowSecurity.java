package dev.tidings.e2e.context;

import dev.tidings.Message;
import dev.tidings.MessageInterceptor;

/** Tells PostgreSQL the tenant of each handler's transaction. */
final class RowSecurity implements MessageInterceptor {

    // snippet: context-set-local
    @Override
    public void handling(Message<?> message, Next next) throws Exception {
        next.run(tx -> {
            try (var set = tx.connection().prepareStatement("select set_config('app.tenant', ?, true)")) {
                set.setString(1, message.extensions().getOrDefault("tenant", ""));
                set.execute();
            }
        });
    }
    // end
}

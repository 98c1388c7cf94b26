package dev.tidings.internal.description;

import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.spi.Broker;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes which database has the service's queues, so that {@code work_due} does not count those that it has left. */
public record QueueLocation(Broker broker, BrokerNotes notes) implements Chore {

    private static final Logger log = LoggerFactory.getLogger(QueueLocation.class);

    private static final String KEY = "location";
    private static final Duration EVERY = Duration.ofMinutes(5);
    private static final Duration SOON = Duration.ofSeconds(5);

    @Override
    public Duration run() {
        try {
            var location = broker.admin().routing().location();
            if (!location.isEmpty()) notes.write(Map.of(KEY, location), Set.of());
        } catch (UnavailableException e) { // other parts report the outage
            return SOON;
        } catch (StoreException e) { // a service may run without rights on its record
            log.debug("location of the queues not noted: {}", e.toString());
        }
        return EVERY;
    }
}

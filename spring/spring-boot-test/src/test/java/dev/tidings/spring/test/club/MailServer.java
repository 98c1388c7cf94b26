package dev.tidings.spring.test.club;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** A service outside the database, which a test can stop. */
@Component
class MailServer {

    private final List<String> attempts = new CopyOnWriteArrayList<>();
    private volatile boolean down;

    static final class Down extends RuntimeException {

        private static final long serialVersionUID = 1;

        Down(String to) {
            super("no mail to " + to);
        }
    }

    void send(String to) {
        attempts.add(to);
        if (down) throw new Down(to);
    }

    List<String> attempts() {
        return attempts;
    }

    void stop() {
        down = true;
    }

    void start() {
        down = false;
    }

    void reset() {
        attempts.clear();
        start();
    }
}

package org.example.library;

import org.springframework.stereotype.Component;
import dev.tidings.spring.Subscribe;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.example.events.BookLent;
@Component
record Reminders(JdbcClient jdbc) {

    @Subscribe(queue = "library.reminders")
    void on(BookLent lent) {
        if (lent.getDue() != null) jdbc.sql("insert into reminder values (?, ?)").params(lent.getIsbn(), lent.getDue()).update();
    }
}

package org.example.library;

import dev.tidings.spring.Subscribe;
import org.example.events.BookLent;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

@Component
record Reminders(JdbcClient jdbc) {

    @Subscribe(queue = "library.reminders")
    void on(BookLent lent) {
        if (lent.getDue() != null)
            jdbc.sql("insert into reminder values (?, ?)")
                    .params(lent.getIsbn(), lent.getDue())
                    .update();
    }
}

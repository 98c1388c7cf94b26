package org.example.events;

import java.util.Date;
import org.jspecify.annotations.Nullable;

/** A JavaBean, as from a shared jar that knows nothing of Tidings. */
public class BookLent {

    private String isbn = "";
    private @Nullable Date due;

    public String getIsbn() {
        return isbn;
    }

    public void setIsbn(String isbn) {
        this.isbn = isbn;
    }

    public @Nullable Date getDue() {
        return due;
    }

    public void setDue(@Nullable Date due) {
        this.due = due;
    }
}

package org.example.library;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.Date;
import org.example.events.BookLent;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.AbstractAggregateRoot;

/** Spring Data raises the registered events when a repository saves the loan. */
@Entity
public class Loan extends AbstractAggregateRoot<Loan> {

    @Id
    String isbn;

    String reader;

    protected Loan() {}

    static Loan of(String isbn, String reader, @Nullable Date due) {
        var loan = new Loan();
        loan.isbn = isbn;
        loan.reader = reader;
        var lent = new BookLent();
        lent.setIsbn(isbn);
        lent.setDue(due);
        return loan.andEvent(lent);
    }
}

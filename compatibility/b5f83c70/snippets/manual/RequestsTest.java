package manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Place;
import dev.tidings.ReplyType;
import dev.tidings.Requester;
import dev.tidings.Subscription;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The guide to request and reply. */
class RequestsTest extends Frame {

    @CommandType("stock.check")
    record CheckStock(String article) implements Command<Stock> {}

    sealed interface Stock {}

    @ReplyType("stock.available")
    record Available(int pieces) implements Stock {}

    @ReplyType("stock.unknown-article")
    record UnknownArticle() implements Stock {}

    @CommandType("rates.ask")
    record AskRate(String currency) implements Command<Rate> {}

    @ReplyType("rates.rate")
    record Rate(int percent) {}

    @CommandType("quotes.ask")
    record AskQuote(String article) implements Command<Quote> {}

    @ReplyType("quotes.quote")
    record Quote(int cents) {}

    record Checkout(Requester requester) {

        int centsOf(String article, Duration timeout) {
            Quote quote = requester.request(new AskQuote(article), timeout);
            return quote.cents();
        }
    }

    final Duration timeout = Duration.ofMinutes(2);

    @Test
    void a_request_gets_its_reply() {
        var subscription = Subscription.of("stock.checks.queue")
                .answer(
                        CheckStock.class,
                        (message, tx) ->
                                message.data().article().equals("tea") ? new Available(7) : new UnknownArticle());
        start(builder.subscribe(subscription)
                .subscribe(rates())
                .subscribe(Subscription.of("quotes").answer(AskQuote.class, (message, tx) -> new Quote(5))));

        assertThat(piecesOfTea()).isEqualTo(7);
        assertThat(new Checkout(tidings.requester()).centsOf("tea", timeout)).isEqualTo(5);
        assertThat(tidings.requester().request(new AskRate("EUR"), timeout)).isEqualTo(new Rate(3));
    }

    private int piecesOfTea() {
        Stock stock = tidings.requester().request(new CheckStock("tea"), timeout);

        return switch (stock) {
            case Available(var pieces) -> pieces;
            case UnknownArticle() -> 0;
        };
    }

    private Subscription rates() {
        var subscription = Subscription.of("rates.queries.queue")
                .typeFrom(Place.routingKey())
                .atLeastOnce()
                .allowReplyTo("checkout.replies.*", "replies/checkout")
                .answer(AskRate.class, (message, tx) -> rateOf(message.data().currency()));
        return subscription;
    }

    private static Rate rateOf(String currency) {
        return new Rate(currency.length());
    }
}

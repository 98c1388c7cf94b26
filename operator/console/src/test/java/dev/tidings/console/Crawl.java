package dev.tidings.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Everything that a visitor reaches by links. Of addresses that differ only in the query's values, it loads one. Each must answer. */
final class Crawl {

    private Crawl() {}

    static List<Reply> of(Visitor visitor, URI root, String... starts) {
        var waiting = new ArrayDeque<String>();
        for (var start : starts) waiting.add(root.resolve(start).toString());
        var seen = new HashSet<String>();
        var replies = new ArrayList<Reply>();
        while (!waiting.isEmpty()) {
            var address = waiting.remove().split("#", 2)[0];
            if (!address.startsWith(root.toString())) throw new AssertionError(address + " is outside " + root);
            if (!seen.add(address.replaceAll("=[^&]*", ""))) continue;
            var reply = visitor.get(address);
            replies.add(reply);
            if (!reply.isPage()) continue;
            for (var element : reply.html().select("a[href], link[href], [src], [hx-get]"))
                for (var attribute : List.of("href", "src", "hx-get"))
                    if (element.hasAttr(attribute)) waiting.add(element.absUrl(attribute));
        }
        assertThat(replies.stream().filter(reply -> reply.status() != 200).map(Reply::toString))
                .as("broken links")
                .isEmpty();
        return replies;
    }
}

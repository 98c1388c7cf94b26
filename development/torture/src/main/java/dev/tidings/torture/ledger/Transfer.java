package dev.tidings.torture.ledger;

/**
 * A request to transfer money.
 *
 * @param from account that pays; as the subject, it defines the order of transfers
 */
public record Transfer(String id, String from, String to, long amount, Trouble trouble) {

    /** Returns the text for a producer and for the ledger's file. */
    public String line() {
        return String.join(" ", id, from, to, Long.toString(amount), trouble.name());
    }

    public static Transfer parse(String line) {
        var words = line.split(" ", -1);
        return new Transfer(words[0], words[1], words[2], Long.parseLong(words[3]), Trouble.valueOf(words[4]));
    }
}

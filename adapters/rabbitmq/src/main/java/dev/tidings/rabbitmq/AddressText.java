package dev.tidings.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Address;
import dev.tidings.ConfigurationException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A broker's address as text. {@link java.net.URI} accepts no list of hosts and no underscore, and takes the part of a
 * password after a {@code #} for a fragment. No error message repeats a part of the text, because it could be the
 * password.
 */
final class AddressText {

    private static final String FORM =
            "Write it as amqp://user:password@host:port/vhost, with amqps:// for TLS. Separate several hosts by"
                    + " commas.";

    private static final String ENCODE =
            "Percent-encode special characters in user, password and vhost: @ is %40, # is %23, / is %2F,"
                    + " ? is %3F, : is %3A, % is %25, a space is %20.";

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?\\.?");
    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:.]+(%[A-Za-z0-9._-]+)?");
    /** Characters that a URI cannot have. */
    private static final String NO_URI = "\"<>\\^`{|}";

    private static final int HIGHEST_PORT = 65_535;
    private static final int PORT = 5_672;
    private static final int SECURE_PORT = 5_671;

    private final String text;

    AddressText(String text) {
        this.text = text.strip();
    }

    RabbitAddress read() {
        boolean secure = isSecure();
        var rest = text.substring(text.indexOf("://") + 3);
        requireEncoded(rest);
        int end = firstOf(rest, "/?");
        var authority = rest.substring(0, end);
        int query = rest.indexOf('?', end);
        var path = rest.substring(end, query < 0 ? rest.length() : query);
        int at = authority.indexOf('@');
        return new RabbitAddress(
                secure,
                credentials(at < 0 ? "" : authority.substring(0, at), at >= 0),
                hosts(authority.substring(at + 1), secure ? SECURE_PORT : PORT),
                vhost(path),
                AddressOptions.of(query < 0 ? "" : rest.substring(query + 1)));
    }

    private boolean isSecure() {
        int end = text.indexOf("://");
        var scheme = end < 0 ? "" : text.substring(0, end).toLowerCase(Locale.ROOT);
        return switch (scheme) {
            case "amqp" -> false;
            case "amqps" -> true;
            default ->
                throw new ConfigurationException(
                        "The broker's address does not begin with amqp:// or amqps://. " + FORM);
        };
    }

    /**
     * Rejects special characters that are not encoded. They would end the password, and its rest would be read as host
     * or path.
     */
    private static void requireEncoded(String rest) {
        boolean plain = rest.chars().allMatch(c -> c > ' ' && c != 0x7F && NO_URI.indexOf(c) < 0);
        int at = rest.indexOf('@');
        boolean twice = at >= 0 && rest.indexOf('@', at + 1) >= 0;
        boolean behindTheHosts = at > firstOf(rest, "/?");
        if (!plain || twice || behindTheHosts || rest.indexOf('#') >= 0)
            throw new ConfigurationException(
                    "The broker's address has a character in user, password or vhost that is not encoded. " + ENCODE);
    }

    /** @return the index of the first of these characters; the text's length if there is none */
    private static int firstOf(String text, String characters) {
        for (int i = 0; i < text.length(); i++) if (characters.indexOf(text.charAt(i)) >= 0) return i;
        return text.length();
    }

    private static RabbitCredentials credentials(String userInfo, boolean given) {
        if (!given) return new RabbitCredentials("guest", "guest");
        int colon = userInfo.indexOf(':');
        if (colon < 0)
            throw new ConfigurationException("The broker's address has a user but no password. " + FORM + " " + ENCODE);
        return new RabbitCredentials(decoded(userInfo.substring(0, colon)), decoded(userInfo.substring(colon + 1)));
    }

    private static List<Address> hosts(String hosts, int defaultPort) {
        var all = new ArrayList<Address>();
        for (var host : hosts.split(",", -1)) all.add(host(host, defaultPort));
        return all;
    }

    private static Address host(String text, int defaultPort) {
        boolean bracketed = text.startsWith("[");
        int end = bracketed ? text.indexOf(']') : firstOf(text, ":");
        if (end < 0) throw noHost();
        var name = text.substring(bracketed ? 1 : 0, end);
        var behind = text.substring(bracketed ? end + 1 : end);
        if (!(bracketed ? IPV6 : HOST).matcher(name).matches()) throw noHost();
        return new Address(name, behind.isEmpty() ? defaultPort : port(behind));
    }

    /** Returns whether an address can have this host without brackets. */
    static boolean isName(String host) {
        return HOST.matcher(host).matches();
    }

    /** @param text the port with its colon */
    private static int port(String text) {
        int port = text.matches(":[0-9]{1,5}") ? Integer.parseInt(text.substring(1)) : 0;
        if (port < 1 || port > HIGHEST_PORT)
            throw new ConfigurationException(
                    "The port in the broker's address must be a number from 1 to 65535. " + FORM + " " + ENCODE);
        return port;
    }

    private static ConfigurationException noHost() {
        return new ConfigurationException(
                "The broker's address has a host that is neither a name nor an IP address. " + FORM + " " + ENCODE);
    }

    /** An empty path means the default vhost, because RabbitMQ has no vhost with an empty name. */
    private static String vhost(String path) {
        if (path.length() <= 1) return "/";
        if (path.indexOf('/', 1) >= 0)
            throw new ConfigurationException(
                    "The broker's address has a vhost with a slash that is not encoded: write it as %2F. " + FORM);
        return decoded(path.substring(1));
    }

    private static String decoded(String text) {
        if (text.indexOf('%') < 0) return text;
        var bytes = new ByteArrayOutputStream();
        int from = 0;
        for (int percent = text.indexOf('%'); percent >= 0; percent = text.indexOf('%', from)) {
            bytes.writeBytes(text.substring(from, percent).getBytes(UTF_8));
            bytes.write(octet(text, percent));
            from = percent + 3;
        }
        bytes.writeBytes(text.substring(from).getBytes(UTF_8));
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(bytes.toByteArray()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new ConfigurationException("The broker's address has percent-encoded text that is not UTF-8."
                    + " Encode the UTF-8 bytes of each character, such as %C3%A4 instead of %E4. " + ENCODE);
        }
    }

    private static int octet(String text, int percent) {
        var digits = text.substring(percent + 1, Math.min(percent + 3, text.length()));
        if (!digits.matches("[0-9A-Fa-f]{2}"))
            throw new ConfigurationException(
                    "The broker's address has a % that is not followed by two hexadecimal digits. " + ENCODE);
        return Integer.parseInt(digits, 16);
    }
}

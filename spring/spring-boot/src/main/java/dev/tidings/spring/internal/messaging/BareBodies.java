package dev.tidings.spring.internal.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import org.springframework.context.ApplicationContext;

/** Compares the bare bodies of records with those of the application's mapper, which other programs may have read so far. */
public final class BareBodies {

    /** Shows the spelling of a mapper. */
    public record Sample(String orderId) {}

    private BareBodies() {}

    /** @throws InvalidPropertyException if the two spell names differently, and the application has not chosen */
    public static void requireSameNames(
            TidingsProperties properties, MessageTypes types, MessageFormat format, ApplicationContext context) {
        var records = types.all().stream()
                .filter(type -> type.isBinary() && !type.isEventClass())
                .map(MessageType::name)
                .sorted()
                .toList();
        if (records.isEmpty() || properties.memberNames() != null) return;
        var theirs = nameIn(sampleOfApplication(context));
        var ours = nameIn(format.encodeData(new Sample("")));
        if (!theirs.isEmpty() && !theirs.equals(ours))
            throw new InvalidPropertyException(
                    "tidings.member-names",
                    "is not set. The application's JSON has names such as " + theirs + ", but the bodies of " + records
                            + " would have " + ours + ", and their readers may get null",
                    "Set it to snake-case or to camel-case. For another spelling, also add @JsonNaming to the records.");
    }

    /** Returns an empty text if the application has no single mapper that can write it. */
    private static String sampleOfApplication(ApplicationContext context) {
        try {
            var mapper = new ApplicationMapper(context).ofBoot();
            return mapper == null ? "" : new String(mapper.writer().write(new Sample("")), UTF_8);
        } catch (Exception e) {
            return "";
        }
    }

    private static String nameIn(String json) {
        return json.replaceAll("[^\\w.-]", "");
    }
}

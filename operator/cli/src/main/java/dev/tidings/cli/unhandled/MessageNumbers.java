package dev.tidings.cli.unhandled;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Numbers of messages, as {@code list} prints them. */
final class MessageNumbers implements ITypeConverter<Long> {

    @Override
    public Long convert(String text) {
        try {
            long number = Long.parseLong(text);
            if (number > 0) return number;
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new TypeConversionException("'" + text + "' is not the number of a message, as list prints it");
    }
}

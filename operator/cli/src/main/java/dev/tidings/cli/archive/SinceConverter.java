package dev.tidings.cli.archive;

import dev.tidings.operations.audit.Since;
import java.time.Instant;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of an option as an age or a time. */
final class SinceConverter implements ITypeConverter<Instant> {

    @Override
    public Instant convert(String text) {
        try {
            return Since.parse(text, Instant.now());
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}

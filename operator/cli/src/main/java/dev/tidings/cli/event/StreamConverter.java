package dev.tidings.cli.event;

import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.event.Streams;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converter for the name of a stream, such as {@code order/4711}. */
final class StreamConverter implements ITypeConverter<StreamId> {

    @Override
    public StreamId convert(String text) {
        try {
            return Streams.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }
}

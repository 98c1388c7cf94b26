package dev.tidings.e2e.codec;

import java.util.ArrayList;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.specific.SpecificRecordBase;
import org.apache.avro.util.ClassSecurityValidator;

/** A class like those that Avro's compiler writes. */
public final class Parcel extends SpecificRecordBase {

    @SuppressWarnings("IdentifierName") // Avro looks for this name
    public static final Schema SCHEMA$ = fields().name("note")
            .type()
            .stringType()
            .stringDefault("none")
            .name("stops")
            .type()
            .array()
            .items()
            .longType()
            .arrayDefault(List.of())
            .endRecord();

    static final Schema OLDER = fields().endRecord();
    static final Schema NEWER =
            fields().requiredBoolean("fragile").requiredString("note").endRecord();

    private static final long serialVersionUID = 1;

    static {
        ClassSecurityValidator.setGlobal(ClassSecurityValidator.composite(
                ClassSecurityValidator.getGlobal(), type -> type.equals(Parcel.class)));
    }

    private final transient Object[] values;

    public Parcel() {
        this(0, 1);
    }

    /** The remainder of the number chooses the van. */
    Parcel(int number, int vans) {
        values = new Object[] {"van-" + number % vans, number, "for Zoë", new ArrayList<>(List.of(7L))};
    }

    private static SchemaBuilder.FieldAssembler<Schema> fields() {
        return SchemaBuilder.record(Parcel.class.getName())
                .fields()
                .requiredString("van")
                .requiredInt("number");
    }

    /** Returns Avro's own kind of text, as a generated class does. */
    public CharSequence getVan() {
        return (CharSequence) values[0];
    }

    public int getNumber() {
        return (int) values[1];
    }

    public CharSequence getNote() {
        return (CharSequence) values[2];
    }

    @Override
    public Schema getSchema() {
        return SCHEMA$;
    }

    @Override
    public Object get(int field) {
        return values[field];
    }

    @Override
    public void put(int field, Object value) {
        values[field] = value;
    }
}

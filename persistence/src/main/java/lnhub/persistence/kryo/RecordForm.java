package lnhub.persistence.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.Optional;
import java.util.function.Function;

/**
 * A registered record: one byte of version, then the components of that version.
 * An older version is read in its own former shape and brought up to date by its upcast.
 */
final class RecordForm<T> extends Serializer<T> implements Form<T> {
    private record Former(RecordLayout layout, Function<Object, Object> upcast) {
    }

    private final int id;
    private final Class<T> type;
    private final int version;
    private final Former[] formers;
    private RecordLayout layout;
    private boolean isMessage;
    private Since since = Since.ALWAYS;
    /** To the shape of the version before; empty when the release before does not have the class. */
    private Optional<Function<Object, ?>> downcast = Optional.empty();

    RecordForm(int id, Class<T> type, int version) {
        super(false, true);
        if (!type.isRecord() || version < 1 || version > 255) {
            throw new IllegalArgumentException(type.getName() + " version " + version
                    + ": expected a record class and a version of 1 to 255");
        }
        this.id = id;
        this.type = type;
        this.version = version;
        this.formers = new Former[version];
    }

    /** Second step, once every class has its form: records may contain each other. */
    void resolve(Forms known) {
        layout = new RecordLayout(type, known);
    }

    void resolveFormer(int formerVersion, Class<?> shape, Function<Object, Object> upcast, Forms known) {
        if (formerVersion < 1 || formerVersion >= version || formers[formerVersion] != null) {
            throw new IllegalArgumentException(type.getName() + " version " + formerVersion
                    + " is not an older version than " + version + ", or is described twice");
        }
        formers[formerVersion] = new Former(new RecordLayout(shape, known), upcast);
    }

    RecordForm<T> neverStored() {
        isMessage = true;
        return this;
    }

    /**
     * A journal is never converted, so every version that was ever stored stays readable. Of a message only those are
     * read that the previous release sends.
     */
    int oldestVersion() {
        return !isMessage ? 1 : downcast.isPresent() ? version - 1 : version;
    }

    void requireEveryFormer() {
        for (int former = oldestVersion(); former < version; former++) {
            if (formers[former] == null) {
                throw new IllegalArgumentException(type.getName() + " has version " + version
                        + " but nothing says how to read version " + former);
            }
        }
    }

    void since(Since first, Optional<Function<Object, ?>> toFormer) {
        if (toFormer.isPresent() && version == 1) {
            throw new IllegalArgumentException(type.getName() + " has no version before 1 to be written in");
        }
        since = first;
        downcast = toFormer;
    }

    @Override
    public void write(Kryo kryo, Output output, T value) {
        if (since.isCommitted()) {
            output.writeByte(version);
            layout.write(kryo, output, value);
            return;
        }
        Object shaped = downcast.orElseThrow(() -> since.refusal(type.getName())).apply(value);
        Former former = formers[version - 1];
        // Else a state that is replayed, or a message that arrives, would differ from the one in memory.
        if (!former.upcast.apply(shaped).equals(value)) {
            throw since.refusal("what version " + version + " adds to " + type.getName());
        }
        output.writeByte(version - 1);
        former.layout.write(kryo, output, shaped);
    }

    /** The version that is written now; 0 when none is. */
    int written() {
        return since.isCommitted() ? version : downcast.map(_ -> version - 1).orElse(0);
    }

    @Override
    public T read(Kryo kryo, Input input, Class<? extends T> declared) {
        return read(kryo, input);
    }

    @Override
    public T read(Kryo kryo, Input input) {
        int stored = input.readByteUnsigned();
        if (stored == version) {
            since.wasRead();
            return type.cast(layout.read(kryo, input));
        }
        if (stored > version) {
            throw new StoredFormatException(type.getName() + " is stored in version " + stored
                    + ", which is newer than this build (it reads up to " + version + "): run a newer build");
        }
        if (stored == 0) {
            throw new StoredFormatException(type.getName() + " is stored in version 0, which never existed");
        }
        Former former = formers[stored];
        if (former == null) {
            throw new StoredFormatException(type.getName() + " has come in version " + stored
                    + ", which neither this release nor the previous one sends");
        }
        return type.cast(former.upcast.apply(former.layout.read(kryo, input)));
    }

    @Override
    public String shape() {
        return Form.ofNumber(id);
    }

    int version() {
        return version;
    }

    String components() {
        return layout.shape();
    }
}

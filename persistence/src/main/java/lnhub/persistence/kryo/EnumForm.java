package lnhub.persistence.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Constants by declared numbers, so that reordering or renaming them changes nothing on disk. */
final class EnumForm<E> extends Serializer<E> implements Form<E> {
    private final int id;
    private final Class<E> type;
    private final Map<E, Integer> numbers;
    private final Map<Integer, E> constants = new TreeMap<>();
    private final Map<E, Since> added;

    EnumForm(int id, Class<E> type, List<E> all, ToIntFunction<E> number) {
        super(false, true);
        this.id = id;
        this.type = type;
        this.numbers = new IdentityHashMap<>();
        this.added = new IdentityHashMap<>();
        for (E constant : all) {
            int stored = number.applyAsInt(constant);
            E other = constants.put(stored, constant);
            if (other != null || stored < 0) {
                throw new IllegalArgumentException(type.getName() + "." + constant + " has the number " + stored
                        + (other == null ? ", which is negative" : ", which is also that of " + other));
            }
            numbers.put(constant, stored);
        }
    }

    void since(Since first, Object constant) {
        added.put(type.cast(constant), first);
    }

    private Since since(E constant) {
        return added.getOrDefault(constant, Since.ALWAYS);
    }

    List<E> all() {
        return List.copyOf(constants.values());
    }

    /** The numbers that are written now. */
    List<Integer> written() {
        return constants.keySet().stream().filter(number -> since(constants.get(number)).isCommitted()).toList();
    }

    @Override
    public void write(Kryo kryo, Output output, E value) {
        if (!since(value).isCommitted()) {
            throw since(value).refusal(type.getName() + "." + value);
        }
        output.writeVarInt(numbers.get(value), true);
    }

    @Override
    public E read(Kryo kryo, Input input) {
        int number = input.readVarInt(true);
        E constant = constants.get(number);
        if (constant == null) {
            throw new StoredFormatException(type.getName() + " has no constant with the stored number " + number
                    + ", known are " + constants);
        }
        since(constant).wasRead();
        return constant;
    }

    @Override
    public E read(Kryo kryo, Input input, Class<? extends E> declared) {
        return read(kryo, input);
    }

    @Override
    public String shape() {
        return Form.ofNumber(id);
    }

    /** Number and name of every constant: what the golden file of the enum holds fast. */
    String constants() {
        return constants.toString();
    }
}

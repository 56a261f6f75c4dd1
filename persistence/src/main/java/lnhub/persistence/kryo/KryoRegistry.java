package lnhub.persistence.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.util.DefaultClassResolver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Every class that may be stored or sent between cluster nodes, with its number for ever and its current version.
 * Built once at start-up; whatever is inconsistent is refused then, not when money depends on it.
 */
public final class KryoRegistry {
    /** Numbers below are Kryo's own. */
    public static final int LOWEST_ID = 100;
    public static final int HIGHEST_ID = 9_999;
    private static final int MAX_DEPTH = 32;

    /**
     * One line of the table.
     *
     * @param version of a record; 0 for values and enums, whose bytes never change
     * @param shape   the components in order, or the constants of an enum. It names classes by their numbers, so that
     *                they may be renamed; a component's name stays, because it says what the bytes mean (msat or sat)
     */
    public record Entry(int id, Class<?> type, int version, String shape) {
    }

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Class<?>, Entry> byType = new HashMap<>();
    private final Map<Integer, Entry> byId = new HashMap<>();
    private final Map<Class<?>, Form<?>> forms;
    private final Map<Integer, Integer> nestedVersions;
    private final ClusterVersion clusterVersion;

    private KryoRegistry(Builder builder) {
        forms = Map.copyOf(builder.forms);
        nestedVersions = Map.copyOf(builder.nestedVersions);
        clusterVersion = builder.clusterVersion;
        builder.resolve();
        builder.ids.forEach((type, id) -> add(entry(id, type, forms.get(type))));
        entries.sort(Comparator.comparingInt(Entry::id));
    }

    private void add(Entry entry) {
        entries.add(entry);
        byType.put(entry.type(), entry);
        byId.put(entry.id(), entry);
    }

    private static Entry entry(int id, Class<?> type, Form<?> form) {
        return switch (form) {
            case RecordForm<?> composed -> new Entry(id, type, composed.version(), composed.components());
            case EnumForm<?> numbered -> new Entry(id, type, 0, numbered.constants());
            default -> new Entry(id, type, 0, form.shape());
        };
    }

    /** Of a registry that writes everything in its latest version. */
    public static Builder builder() {
        return builder(ClusterVersion.latest());
    }

    /** Of one that writes only what a release of the committed version reads. */
    public static Builder builder(ClusterVersion clusterVersion) {
        return new Builder(clusterVersion);
    }

    public ClusterVersion clusterVersion() {
        return clusterVersion;
    }

    /** The entry's version, or the one before while that is not committed. */
    public int writtenVersion(Entry entry) {
        return forms.get(entry.type()) instanceof RecordForm<?> composed ? composed.written() : entry.version();
    }

    /** The oldest version that is read; 0 for values and enums. */
    public int oldestVersion(Entry entry) {
        return forms.get(entry.type()) instanceof RecordForm<?> composed ? composed.oldestVersion() : 0;
    }

    /** All that may be written now, a line for each class: its number, and its version or its constants' numbers. */
    public List<String> written() {
        return entries.stream().flatMap(entry -> switch (forms.get(entry.type())) {
            case RecordForm<?> composed when composed.written() == 0 ->
                    Stream.ofNullable(nestedVersions.get(entry.id())).map(version -> entry.id() + " v" + version);
            case RecordForm<?> composed -> Stream.of(entry.id() + " v" + composed.written());
            case EnumForm<?> numbered -> Stream.of(numbered.written()).filter(numbers -> !numbers.isEmpty())
                    .map(numbers -> entry.id() + " " + numbers);
            default -> Stream.of(entry.id() + " value");
        }).toList();
    }

    /** All lines, by id. */
    public Collection<Entry> entries() {
        return List.copyOf(entries);
    }

    /** The values of a class that is stored by numbers, as an enum is; none for any other. */
    public List<?> constants(Class<?> type) {
        return forms.get(type) instanceof EnumForm<?> numbered ? numbered.all() : List.of();
    }

    /** @throws StoredFormatException when the class is not registered */
    public Entry entry(Class<?> type) {
        Entry entry = byType.get(type);
        if (entry == null) {
            entry = entries.stream().filter(known -> known.type().isAssignableFrom(type)).findFirst().orElse(null);
        }
        if (entry == null) {
            throw new StoredFormatException(type.getName() + " is not registered");
        }
        return entry;
    }

    /** @throws StoredFormatException when no class has that number */
    public Entry entry(int id) {
        Entry entry = byId.get(id);
        if (entry == null) {
            throw new StoredFormatException("no class is registered with the number " + id
                    + ": it was stored by a newer build, or by another program");
        }
        return entry;
    }

    /** Classes have numbers here. Kryo would read a name, of any length that damaged bytes claim, before it refuses. */
    private static final class NumbersOnly extends DefaultClassResolver {
        @Override
        protected Registration readName(Input input) {
            throw new StoredFormatException("a class is stored by its name, not by a number");
        }
    }

    /** A Kryo of its own for one thread; the forms are shared. */
    Kryo newKryo() {
        Kryo kryo = new Kryo(new NumbersOnly(), null);
        kryo.setRegistrationRequired(true);
        kryo.setReferences(false);
        kryo.setOptimizedGenerics(false);
        kryo.setMaxDepth(MAX_DEPTH);
        entries.forEach(entry -> kryo.register(entry.type(), (Serializer<?>) forms.get(entry.type()), entry.id()));
        return kryo;
    }

    /** Collects the table. Order does not matter; numbers do. */
    public static final class Builder {
        private final Map<Class<?>, Form<?>> forms = new LinkedHashMap<>();
        private final Map<Class<?>, Integer> ids = new LinkedHashMap<>();
        private final Map<Integer, Class<?>> types = new HashMap<>();
        private final Map<Integer, Integer> nestedVersions = new HashMap<>();
        private final List<Consumer<Forms>> formers = new ArrayList<>();
        private final ClusterVersion clusterVersion;

        private Builder(ClusterVersion clusterVersion) {
            this.clusterVersion = clusterVersion;
        }

        /** Lets a module above add its part of the table: {@code builder.with(ClusterMessages::register)}. */
        public Builder with(Consumer<Builder> part) {
            part.accept(this);
            return this;
        }

        /** A record in its current version, 1 to 255. */
        public Builder register(int id, Class<?> type, int version) {
            return put(id, type, new RecordForm<>(id, type, version));
        }

        /** The same for one that is never stored: its only former version is one that the previous release sends. */
        public Builder message(int id, Class<?> type, int version) {
            return put(id, type, new RecordForm<>(id, type, version).neverStored());
        }

        /**
         * How an older version of a registered record is read.
         *
         * @param shape  a record with the components of that version, in their order then; it needs no number
         * @param upcast to the current version
         */
        @SuppressWarnings("unchecked")
        public <O extends Record, T> Builder former(Class<T> type, int version, Class<O> shape, Function<O, T> upcast) {
            formers.add(known -> {
                if (!(forms.get(type) instanceof RecordForm<?> form)) {
                    throw new IllegalArgumentException(type.getName() + " has a former version but is no record here");
                }
                form.resolveFormer(version, shape, (Function<Object, Object>) (Function<?, ?>) upcast, known);
            });
            return this;
        }

        /**
         * A former version as a component of other former shapes. It is for a record that has lost components, which
         * the records around it have taken over: their upcasts need it as it was, and their downcasts write it so.
         */
        public Builder nested(Class<? extends Record> type, int version, Class<? extends Record> shape) {
            forms.put(shape, new RecordForm<>(ids.get(type), shape, version));
            nestedVersions.put(ids.get(type), version);
            return this;
        }

        /** A registered record came with this cluster version. Until that is committed it is refused. */
        public Builder since(int version, Class<? extends Record> type) {
            recordForm(type).since(new Since(version, clusterVersion), Optional.empty());
            return this;
        }

        /**
         * The current version of a registered record came with this cluster version. Until that is committed the
         * version before is written, and a value that does not fit into it is refused.
         *
         * @param downcast to the shape of that version
         */
        public <T extends Record> Builder since(int version, Class<T> type, Function<T, ? extends Record> downcast) {
            recordForm(type).since(new Since(version, clusterVersion),
                    Optional.of(value -> downcast.apply(type.cast(value))));
            return this;
        }

        /** A constant of a registered enum came with this cluster version. Until that is committed it is refused. */
        public <E extends Enum<E>> Builder since(int version, E constant) {
            return constantSince(version, constant.getDeclaringClass(), constant);
        }

        /** The same for one of {@link #constants}. */
        public <E> Builder constantSince(int version, Class<E> type, E constant) {
            if (!(forms.get(type) instanceof EnumForm<?> form)) {
                throw new IllegalArgumentException(type.getName() + " is not registered yet");
            }
            form.since(new Since(version, clusterVersion), constant);
            return this;
        }

        private RecordForm<?> recordForm(Class<?> type) {
            if (!(forms.get(type) instanceof RecordForm<?> form)) {
                throw new IllegalArgumentException(type.getName() + " is not registered yet");
            }
            return form;
        }

        /** An enum; let {@code number} be an exhaustive switch, so that a new constant does not compile without one. */
        public <E extends Enum<E>> Builder enumeration(int id, Class<E> type, ToIntFunction<E> number) {
            return constants(id, type, List.of(type.getEnumConstants()), number);
        }

        /** The same for a sealed interface whose classes have one instance each. */
        public <E> Builder constants(int id, Class<E> type, List<E> all, ToIntFunction<E> number) {
            return put(id, type, new EnumForm<>(id, type, all, number));
        }

        /** Package-private: only this package makes forms whose bytes carry no version. */
        <T> Builder value(int id, Class<T> type, ValueForm<T> form) {
            return put(id, type, form);
        }

        private Builder put(int id, Class<?> type, Form<?> form) {
            if (id < LOWEST_ID || id > HIGHEST_ID) {
                throw new IllegalArgumentException(type.getName() + " has the number " + id + "; allowed are "
                        + LOWEST_ID + " to " + HIGHEST_ID);
            }
            Class<?> other = types.putIfAbsent(id, type);
            if (other != null || ids.putIfAbsent(type, id) != null) {
                throw new IllegalArgumentException(type.getName() + " with the number " + id + " collides with "
                        + (other == null ? "its own earlier line" : other.getName()));
            }
            forms.put(type, form);
            return this;
        }

        private void resolve() {
            Forms known = new Forms(Map.copyOf(forms));
            List<RecordForm<?>> records = new ArrayList<>();
            forms.values().forEach(form -> {
                if (form instanceof RecordForm<?> composed) {
                    records.add(composed);
                }
            });
            records.forEach(composed -> composed.resolve(known));
            formers.forEach(former -> former.accept(known));
            records.forEach(RecordForm::requireEveryFormer);
        }

        /** @throws IllegalArgumentException when a component cannot be stored or nothing reads an older version */
        public KryoRegistry build() {
            return new KryoRegistry(this);
        }
    }
}

package lnhub.node.signer.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Derives how a type is written. A record is its components in order, and a collection is a count and its elements. An
 * enum's constant and a sealed interface's case are the hash code of their name, so a new one changes no others.
 */
final class Formats {
    private static final Format LONG = new Format((out, value) -> out.writeSInt64NoTag((Long) value),
            CodedInputStream::readSInt64);
    private static final Format INT = new Format((out, value) -> out.writeSInt32NoTag((Integer) value),
            CodedInputStream::readSInt32);
    private static final Format BOOLEAN = new Format((out, value) -> out.writeBoolNoTag((Boolean) value),
            CodedInputStream::readBool);
    private static final Map<Type, Format> VALUES = Map.ofEntries(
            Map.entry(long.class, LONG), Map.entry(Long.class, LONG),
            Map.entry(int.class, INT), Map.entry(Integer.class, INT),
            Map.entry(boolean.class, BOOLEAN), Map.entry(Boolean.class, BOOLEAN),
            Map.entry(String.class, new Format((out, value) -> out.writeStringNoTag((String) value),
                    CodedInputStream::readStringRequireUtf8)),
            bytes(Bytes.class, Bytes::unsafeArray, Bytes::wrap),
            bytes(Bytes32.class, Bytes32::unsafeArray, Bytes32::wrap),
            bytes(PublicKey.class, PublicKey::unsafeArray, PublicKey::wrap),
            bytes(Signature.class, Signature::unsafeArray, Signature::wrap));

    private final Map<Type, Format> derived = new HashMap<>(VALUES);
    private final Set<Type> begun = new HashSet<>();
    private final Set<String> shape = new TreeSet<>();

    interface Writer {
        void write(CodedOutputStream out, Object value) throws IOException;
    }

    interface Reader {
        Object read(CodedInputStream in) throws IOException;
    }

    record Format(Writer writer, Reader reader) {
    }

    /** Of all that was derived so far. */
    String shape() {
        return String.join("\n", shape) + "\n";
    }

    Format of(Type type) {
        if (!derived.containsKey(type)) {
            // Without recursive types, the declarations bound how deep any input nests.
            if (!begun.add(type)) {
                throw new IllegalArgumentException(type.getTypeName() + " contains itself");
            }
            derived.put(type, derive(type));
        }
        return derived.get(type);
    }

    private Format derive(Type type) {
        return switch (type) {
            case ParameterizedType list when list.getRawType() == List.class ->
                    repeated(argument(list, 0), value -> (List<?>) value, List::copyOf);
            case ParameterizedType set when set.getRawType() == Set.class -> repeated(argument(set, 0),
                    value -> (Set<?>) value, read -> Collections.unmodifiableSet(new LinkedHashSet<>(read)));
            case ParameterizedType map when map.getRawType() == Map.class -> map(argument(map, 0), argument(map, 1));
            case ParameterizedType optional when optional.getRawType() == Optional.class ->
                    optional(argument(optional, 0));
            case Class<?> plain when plain == CommitmentFormat.class -> constants(plain, CommitmentFormat.ALL);
            case Class<?> plain when plain.isEnum() -> constants(plain, List.of(plain.getEnumConstants()));
            case Class<?> plain when plain.isRecord() -> record(plain);
            case Class<?> plain when plain.isSealed() && plain.isInterface() -> sealed(plain);
            default -> throw new IllegalArgumentException(type.getTypeName() + " has no binary form");
        };
    }

    private Format argument(ParameterizedType type, int index) {
        return of(type.getActualTypeArguments()[index]);
    }

    private static <V> Map.Entry<Type, Format> bytes(Class<V> type, Function<V, byte[]> array,
            Function<byte[], V> wrap) {
        return Map.entry(type, new Format((out, value) -> out.writeByteArrayNoTag(array.apply(type.cast(value))),
                in -> wrap.apply(in.readByteArray())));
    }

    private static Format optional(Format content) {
        return new Format((out, value) -> {
            Optional<?> optional = (Optional<?>) value;
            out.writeBoolNoTag(optional.isPresent());
            if (optional.isPresent()) {
                content.writer.write(out, optional.get());
            }
        }, in -> in.readBool() ? Optional.of(content.reader.read(in)) : Optional.empty());
    }

    private static Format repeated(Format element, Function<Object, Collection<?>> elements,
            Function<List<Object>, Object> collect) {
        return new Format((out, value) -> {
            Collection<?> all = elements.apply(value);
            out.writeUInt32NoTag(all.size());
            for (Object each : all) {
                element.writer.write(out, each);
            }
        }, in -> {
            int count = in.readUInt32();
            if (count < 0 || count > in.getBytesUntilLimit()) {
                throw new IOException(count + " elements do not fit into " + in.getBytesUntilLimit() + " bytes");
            }
            List<Object> read = new ArrayList<>();
            while (read.size() < count) {
                read.add(element.reader.read(in));
            }
            return collect.apply(read);
        });
    }

    private static Format map(Format key, Format value) {
        Format entry = new Format((out, each) -> {
            key.writer.write(out, ((Map.Entry<?, ?>) each).getKey());
            value.writer.write(out, ((Map.Entry<?, ?>) each).getValue());
        }, in -> Map.entry(key.reader.read(in), value.reader.read(in)));
        return repeated(entry, map -> ((Map<?, ?>) map).entrySet(), read -> {
            Map<Object, Object> map = new LinkedHashMap<>();
            read.forEach(each -> map.put(((Map.Entry<?, ?>) each).getKey(), ((Map.Entry<?, ?>) each).getValue()));
            return Collections.unmodifiableMap(map);
        });
    }

    private Format constants(Class<?> type, List<?> constants) {
        Map<Integer, Object> byTag = byTag(type, constants, Object::toString);
        return new Format((out, value) -> out.writeFixed32NoTag(value.toString().hashCode()),
                in -> readCase(in, type, byTag));
    }

    private Format sealed(Class<?> type) {
        Map<Integer, Format> byTag = new HashMap<>();
        Map<Class<?>, Writer> byClass = new HashMap<>();
        Map<Integer, Class<?>> cases = byTag(type, cases(type).distinct().toList(), Class::getSimpleName);
        cases.forEach((tag, each) -> {
            Format format = of(each);
            byTag.put(tag, format);
            byClass.put(each, (out, value) -> {
                out.writeFixed32NoTag(tag);
                format.writer.write(out, value);
            });
        });
        return new Format((out, value) -> byClass.get(value.getClass()).write(out, value),
                in -> readCase(in, type, byTag).reader.read(in));
    }

    private static Stream<Class<?>> cases(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(Formats::cases) : Stream.of(type);
    }

    /** @throws IllegalStateException if two names have the same hash code */
    private <C> Map<Integer, C> byTag(Class<?> type, List<? extends C> cases, Function<C, String> name) {
        shape.add(name(type) + " = " + cases.stream().map(name).sorted().collect(Collectors.joining(" | ")));
        return cases.stream().collect(Collectors.toMap(each -> name.apply(each).hashCode(), each -> each));
    }

    private static <C> C readCase(CodedInputStream in, Class<?> type, Map<Integer, C> byTag) throws IOException {
        C found = byTag.get(in.readFixed32());
        if (found == null) {
            throw new IOException("unknown kind of " + type.getSimpleName());
        }
        return found;
    }

    private Format record(Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        shape.add(name(type) + components.stream().map(each -> name(each.getGenericType()) + " " + each.getName())
                .collect(Collectors.joining(", ", "(", ")")));
        Format[] formats = components.stream().map(each -> of(each.getGenericType())).toArray(Format[]::new);
        MethodHandle[] accessors = new MethodHandle[formats.length];
        MethodHandle constructor;
        try {
            for (int i = 0; i < accessors.length; i++) {
                accessors[i] = MethodHandles.publicLookup().unreflect(components.get(i).getAccessor())
                        .asType(MethodType.genericMethodType(1));
            }
            constructor = MethodHandles.publicLookup().findConstructor(type, MethodType.methodType(void.class,
                            components.stream().<Class<?>>map(RecordComponent::getType).toList()))
                    .asSpreader(Object[].class, formats.length).asType(MethodType.genericMethodType(1));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type.getName() + " is not public", e);
        }
        return new Format((out, value) -> {
            for (int i = 0; i < formats.length; i++) {
                formats[i].writer.write(out, invoke(accessors[i], value));
            }
        }, in -> {
            Object[] values = new Object[formats.length];
            for (int i = 0; i < formats.length; i++) {
                values[i] = formats[i].reader.read(in);
            }
            return invoke(constructor, values);
        });
    }

    private static Object invoke(MethodHandle handle, Object argument) {
        try {
            return handle.invokeExact(argument);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Without packages, so that a class can move. */
    private static String name(Type type) {
        return type.getTypeName().replaceAll("\\w+\\.", "").replace('$', '.');
    }
}

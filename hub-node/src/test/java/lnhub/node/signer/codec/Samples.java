package lnhub.node.signer.codec;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Values of any encodable type. Each field differs from its neighbours, so that a mix-up shows. */
public final class Samples {
    private int next;

    private Samples() {
    }

    /** One of each case of a sealed interface, by name; always the same ones. */
    public static <T> List<T> of(Class<T> root) {
        return cases(root).map(type -> root.cast(new Samples().value(type))).toList();
    }

    private static Stream<Class<?>> cases(Class<?> type) {
        return !type.isSealed() ? Stream.of(type) : Stream.of(type.getPermittedSubclasses()).flatMap(Samples::cases)
                .sorted(Comparator.comparing(Class::getSimpleName));
    }

    private Object value(Type type) {
        int number = ++next;
        if (type instanceof ParameterizedType generic) {
            Type[] of = generic.getActualTypeArguments();
            return switch (((Class<?>) generic.getRawType()).getSimpleName()) {
                case "List" -> List.of(value(of[0]), value(of[0]));
                case "Set" -> Set.of(value(of[0]));
                case "Map" -> Map.of(value(of[0]), value(of[1]));
                default -> Optional.of(value(of[0]));
            };
        }
        Class<?> plain = (Class<?>) type;
        return switch (plain.getSimpleName()) {
            case "long", "Long" -> (long) number;
            case "int", "Integer" -> number;
            case "boolean" -> number % 2 == 0;
            case "String" -> "text " + number;
            case "Bytes" -> Bytes.wrap(filled(20, number));
            case "Bytes32" -> Bytes32.wrap(filled(Bytes32.SIZE, number));
            case "PublicKey" -> PublicKey.wrap(filled(PublicKey.SIZE, number));
            case "Signature" -> Signature.wrap(filled(Signature.SIZE, number));
            case "CommitmentFormat" -> pick(CommitmentFormat.ALL, number);
            case "SecretStore" -> new SecretStore(1, List.of((Bytes32) value(Bytes32.class)));
            default -> plain.isEnum() ? pick(List.of(plain.getEnumConstants()), number)
                    : plain.isSealed() ? value(pick(cases(plain).toList(), number)) : record(plain);
        };
    }

    private Object record(Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        try {
            return type.getConstructor(components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(components.stream().map(each -> value(each.getGenericType())).toArray());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(type + " needs a sample of its own", e);
        }
    }

    private static <T> T pick(List<T> all, int number) {
        return all.get(number % all.size());
    }

    /** It starts as a compressed key does. */
    private static byte[] filled(int length, int number) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) number);
        bytes[0] = 2;
        return bytes;
    }
}

package io.coffer.common.metadata.wire;

import com.google.common.reflect.ClassPath;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.cluster.SiteTerm;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Makes random instances of records by reflection, every field of every alternative, nulls where they are allowed. */
@NullMarked
public final class RandomRecords {
    private static final int MAX_TRIES = 10_000;
    private static final String LETTERS = "ab/-\u0000é\u20ac";

    private final RandomGenerator random;

    public RandomRecords(RandomGenerator random) {
        this.random = random;
    }

    /** All records and enums in the packages of the metadata that implement an interface, by name. */
    public static List<Class<?>> leaves(Class<?> type) {
        try {
            return ClassPath.from(type.getClassLoader()).getAllClasses().stream()
                    .filter(found -> found.getPackageName().startsWith(Command.class.getPackageName()))
                    .<Class<?>>map(ClassPath.ClassInfo::load)
                    .filter(found -> (found.isRecord() || found.isEnum()) && type.isAssignableFrom(found))
                    .sorted(Comparator.comparing(Class::getName))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public <T> T instance(Class<T> type) {
        return type.cast(make(type, Map.of()));
    }

    private Object make(Type type, Map<String, Type> variables) {
        return switch (type) {
            case TypeVariable<?> variable -> make(variables.get(variable.getName()), variables);
            case ParameterizedType generic -> generic(generic, variables);
            case Class<?> plain -> plain(plain, Map.of());
            default -> throw new IllegalArgumentException("don't know " + type);
        };
    }

    private Object generic(ParameterizedType type, Map<String, Type> variables) {
        Class<?> raw = (Class<?>) type.getRawType();
        List<Type> arguments = new ArrayList<>();
        for (Type argument : type.getActualTypeArguments()) {
            arguments.add(argument instanceof TypeVariable<?> v ? variables.get(v.getName()) : argument);
        }
        if (raw == List.class) {
            List<Object> list = new ArrayList<>();
            for (int i = random.nextInt(5); i > 0; i--) {
                list.add(make(arguments.getFirst(), variables));
            }
            return list;
        }
        if (raw == Map.class) {
            Map<Object, Object> map = new HashMap<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                map.put(make(arguments.get(0), variables), make(arguments.get(1), variables));
            }
            return map;
        }
        Map<String, Type> bound = new HashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            bound.put(raw.getTypeParameters()[i].getName(), arguments.get(i));
        }
        return plain(raw, bound);
    }

    private Object plain(Class<?> type, Map<String, Type> variables) {
        if (type == long.class || type == Long.class) {
            return random.nextInt(4) == 0 ? random.nextLong(Long.MAX_VALUE) : random.nextLong(12);
        }
        if (type == BigInteger.class) {
            return BigInteger.valueOf(random.nextLong()).shiftLeft(random.nextInt(30));
        }
        if (type == int.class || type == Integer.class) {
            return random.nextInt(4) == 0 ? random.nextInt(Integer.MAX_VALUE) : random.nextInt(8);
        }
        if (type == boolean.class) {
            return random.nextBoolean();
        }
        if (type == String.class) {
            return text();
        }
        if (type == UUID.class) {
            return new UUID(random.nextLong(), random.nextLong());
        }
        if (type == ByteBuffer.class) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
        }
        if (type == AccountId.class) {
            return new AccountId(String.format("%012d", random.nextLong(1_000_000_000_000L)));
        }
        if (type == ProtectionScheme.ErasureCoded.class) {
            // Only these can be written as text; the record itself takes what the disk format can hold.
            return new ProtectionScheme.ErasureCoded(
                    random.nextInt(ProtectionScheme.MIN_DATA, ProtectionScheme.MAX_DATA + 1),
                    random.nextInt(1, ProtectionScheme.MAX_PARITY + 1));
        }
        if (type == PerSiteScheme.class) {
            ProtectionScheme scheme = random.nextBoolean()
                    ? instance(ProtectionScheme.ErasureCoded.class)
                    : new ProtectionScheme.Replicated(random.nextInt(1, 6));
            return new PerSiteScheme(
                    List.of(new SiteTerm("uk", scheme, false), new SiteTerm("us", scheme, random.nextBoolean())));
        }
        if (type == ClusterMap.class) {
            return ClusterMap.of(
                            random.nextLong(100),
                            List.of(instance(Node.class)),
                            List.of(instance(Disk.class), instance(Disk.class)),
                            List.of(instance(Volume.class)),
                            List.of(),
                            List.of(instance(RemovedNode.class)))
                    .withPolicies(List.of(instance(ProtectionPolicy.class)));
        }
        if (type.isEnum()) {
            return type.getEnumConstants()[random.nextInt(type.getEnumConstants().length)];
        }
        if (type.isSealed()) {
            Class<?>[] permitted = type.getPermittedSubclasses();
            return plain(permitted[random.nextInt(permitted.length)], variables);
        }
        return record(type, variables);
    }

    private Object record(Class<?> type, Map<String, Type> variables) {
        RecordComponent[] components = type.getRecordComponents();
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Object[] values = new Object[components.length];
            Class<?>[] types = new Class<?>[components.length];
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                values[i] = component(components[i], variables);
            }
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(types);
                constructor.setAccessible(true);
                return constructor.newInstance(values);
            } catch (InvocationTargetException e) {
                if (!(e.getCause() instanceof IllegalArgumentException)) {
                    throw new IllegalStateException("can't make a " + type, e.getCause());
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("can't make a " + type, e);
            }
        }
        throw new IllegalStateException("no valid " + type + " in " + MAX_TRIES + " tries");
    }

    private @Nullable Object component(RecordComponent component, Map<String, Type> variables) {
        if (component.getAnnotatedType().isAnnotationPresent(Nullable.class) && random.nextInt(3) == 0) {
            return null;
        }
        return make(component.getGenericType(), variables);
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(8); i > 0; i--) {
            text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return random.nextInt(5) == 0 ? text.append("\ud83d\ude00").toString() : text.toString();
    }
}

package io.coffer.common.sim;

import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Loads a package, and those below it, in a form whose threads can be interrupted by others nearly everywhere, and which waits in
 * simulated time. The classes do what they always do: before each call of each other, or of the JDK's tools for concurrency, there is a
 * {@link Interleaving#point}, and the JDK's timed waits are those of {@link SimulatedWaits}.
 *
 * <p>A processor switches threads between any two instructions, which tests hardly ever meet; a simulation that switched only where
 * threads wait would never.
 */
public final class InterleavingLoader extends ClassLoader {
    private static final ClassDesc INTERLEAVING = ClassDesc.of(Interleaving.class.getName());
    private static final String SIM = Interleaving.class.getPackageName().replace('.', '/') + "/";
    private static final MethodTypeDesc NOTHING = MethodTypeDesc.of(CD_void);
    private static final ClassDesc WAITS = ClassDesc.of(SimulatedWaits.class.getName());

    static {
        registerAsParallelCapable();
    }

    private final String simulated;
    private final String scenario;
    private final ClassFile classFile;
    private final Map<String, Method> replacements = new HashMap<>();

    /**
     * @param simulated the package with everything that is simulated
     * @param scenario one of those below it, whose threads keep their turn until they have to wait
     */
    public InterleavingLoader(String simulated, String scenario) {
        super(InterleavingLoader.class.getClassLoader());
        this.simulated = simulated + ".";
        this.scenario = scenario + ".";
        this.classFile = ClassFile.of(
                ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(getParent())
                        .orElse(ClassHierarchyResolver.defaultResolver())));
        for (Method method : SimulatedWaits.class.getDeclaredMethods()) {
            SimulatedWaits.InsteadOf original = method.getAnnotation(SimulatedWaits.InsteadOf.class);
            if (original != null) {
                MethodTypeDesc type = type(method);
                replacements.put(
                        key(
                                original.value().getName().replace('.', '/'),
                                method.getName(),
                                original.isStatic() ? type : type.dropParameterTypes(0, 1)),
                        method);
            }
        }
    }

    private static MethodTypeDesc type(Method method) {
        return MethodTypeDesc.of(
                method.getReturnType().describeConstable().orElseThrow(),
                Arrays.stream(method.getParameterTypes())
                        .map(parameter -> parameter.describeConstable().orElseThrow())
                        .toList());
    }

    private static String key(String owner, String name, MethodTypeDesc type) {
        return owner + "." + name + type.descriptorString();
    }

    /** Makes an object of a class as this loader has it; the class needs a public constructor without parameters. */
    public <T> T make(Class<? extends T> implementation, Class<T> type) {
        try {
            return type.cast(
                    loadClass(implementation.getName()).getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(simulated)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : define(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] bytes = bytes(name);
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] bytes(String name) throws ClassNotFoundException {
        boolean simulator = name.startsWith(Interleaving.class.getPackageName() + ".");
        boolean interleaved = !name.startsWith(scenario);
        ClassTransform transform = (builder, element) -> {
            if (!simulator && element instanceof MethodModel method) {
                builder.transformMethod(method, MethodTransform.transformingCode(transform(method, interleaved)));
            } else {
                builder.with(element);
            }
        };
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            return classFile.transformClass(classFile.parse(in.readAllBytes()), transform);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CodeTransform transform(MethodModel method, boolean interleaved) {
        return switch (method.methodName().stringValue()) {
            case "<clinit>" -> new Initialiser();
            case "toString" -> CodeTransform.ACCEPT_ALL; // logs call it or not, as they are set
            default -> (code, element) -> transform(code, element, interleaved);
        };
    }

    private void transform(CodeBuilder code, CodeElement element, boolean interleaved) {
        if (element instanceof InvokeInstruction call) {
            String owner = call.owner().asInternalName();
            if (interleaved
                    && (owner.startsWith("io/coffer/") && !owner.startsWith(SIM)
                            || owner.startsWith("java/util/concurrent/"))) {
                code.invokestatic(INTERLEAVING, "point", NOTHING);
            }
            Method replacement = replacements.get(key(owner, call.name().stringValue(), call.typeSymbol()));
            if (replacement != null) {
                code.invokestatic(WAITS, replacement.getName(), type(replacement));
                return;
            }
        } else if (interleaved
                && element instanceof MonitorInstruction monitor
                && monitor.opcode() == Opcode.MONITORENTER) {
            code.invokestatic(INTERLEAVING, "point", NOTHING);
        }
        code.with(element);
    }

    /** A thread can't give way while the JVM initialises a class for it, which happens in the first run only. */
    private static final class Initialiser implements CodeTransform {
        @Override
        public void atStart(CodeBuilder code) {
            code.invokestatic(INTERLEAVING, "beginInitialiser", NOTHING);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            if (element instanceof ReturnInstruction) {
                code.invokestatic(INTERLEAVING, "endInitialiser", NOTHING);
            }
            code.with(element);
        }
    }
}

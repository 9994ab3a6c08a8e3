package io.coffer.deploy.mount;

import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Calls libfuse 3 and the C library, and lets them call back. Linux on x86-64 and on ARM64 passes the first six integers and pointers in registers,
 * and floating-point numbers in others, so one signature serves all functions. Thread-safe.
 */
@SuppressWarnings("restricted") // the addresses and lengths come from libfuse
final class Native {
    private static final int REGISTERS = 6;
    private static final List<String> LIBRARIES = List.of("libfuse3.so.3", "libfuse3.so.4");
    private static final FunctionDescriptor ARGUMENTS =
            FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    /** A function that C can call. Only the lower half of an {@code int} argument is valid. An exception would end the process. */
    @FunctionalInterface
    interface Callback {
        void run(long[] arguments);
    }

    private final Linker linker = Linker.nativeLinker();
    private final MethodHandle caller =
            linker.downcallHandle(ARGUMENTS.appendArgumentLayouts(JAVA_DOUBLE).changeReturnLayout(JAVA_LONG));
    private final Map<String, MemorySegment> functions = new ConcurrentHashMap<>();
    private final SymbolLookup symbols;

    Native() throws IOException {
        if (!System.getProperty("os.name").equals("Linux")
                || !List.of("amd64", "aarch64").contains(System.getProperty("os.arch"))) {
            throw new IOException("shares need Linux on x86-64 or ARM64");
        }
        symbols = LIBRARIES.stream()
                .flatMap(Native::load)
                .findFirst()
                .orElseThrow(() -> new IOException("libfuse 3 is not installed: install the package fuse3"))
                .or(linker.defaultLookup());
    }

    private static Stream<SymbolLookup> load(String library) {
        try {
            return Stream.of(SymbolLookup.libraryLookup(library, Arena.global()));
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }

    /** Only the lower half of an {@code int} result is valid. A floating-point argument is 0. */
    long call(String function, long... arguments) {
        long[] all = Arrays.copyOf(arguments, REGISTERS);
        MemorySegment address = functions.computeIfAbsent(function, symbols::findOrThrow);
        try {
            return (long) caller.invokeExact(address, all[0], all[1], all[2], all[3], all[4], all[5], 0.0);
        } catch (Throwable e) {
            throw new IllegalStateException("the call of " + function + " has failed", e);
        }
    }

    /** The address of a callback, which lasts as long as the process. */
    long address(Callback callback) {
        try {
            MethodHandle run = MethodHandles.lookup()
                    .findVirtual(Callback.class, "run", MethodType.methodType(void.class, long[].class));
            return linker.upcallStub(
                            run.bindTo(callback).asCollector(long[].class, REGISTERS), ARGUMENTS, Arena.global())
                    .address();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a callback has no method", e);
        }
    }

    static MemorySegment at(long address, long bytes) {
        return MemorySegment.ofAddress(address).reinterpret(bytes);
    }

    /** @throws CharacterCodingException if the C string is not in UTF-8, as keys must be */
    String text(long address) throws CharacterCodingException {
        return StandardCharsets.UTF_8
                .newDecoder()
                .decode(at(address, call("strlen", address)).asByteBuffer())
                .toString();
    }
}

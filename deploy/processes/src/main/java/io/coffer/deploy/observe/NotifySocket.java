package io.coffer.deploy.observe;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Unix datagram socket of sd_notify(3). Java has only Unix stream sockets, so this calls the C library of 64-bit little-endian Linux. Thread-safe. */
final class NotifySocket {
    private static final Logger LOG = LoggerFactory.getLogger(NotifySocket.class);
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int SOL_SOCKET = 1;
    private static final int SCM_RIGHTS = 1;
    private static final int NO_DESCRIPTOR = -1;

    /** The length of a struct cmsghdr with one descriptor. */
    private static final long RIGHTS_BYTES = 20;

    private final String name;
    private final MethodHandle socket = bind("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private final MethodHandle sendmsg = bind("sendmsg", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    private final MethodHandle close = bind("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    /** @param name a path, or a name in the abstract namespace after {@code @} */
    NotifySocket(String name) {
        this.name = name;
    }

    @SuppressWarnings("restricted") // the descriptors are those of the C library
    private static MethodHandle bind(String function, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(function), descriptor);
    }

    /** A failure is only logged: the server can work without it. */
    void send(String message) {
        send(message, NO_DESCRIPTOR);
    }

    /** The same with a file descriptor, of which systemd gets a copy. */
    void send(String message, int attached) {
        byte[] path = name.replaceFirst("^@", "\0").getBytes(StandardCharsets.UTF_8);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(Short.BYTES + path.length, Short.BYTES);
            address.set(JAVA_SHORT, 0, AF_UNIX);
            MemorySegment.copy(path, 0, address, JAVA_BYTE, Short.BYTES, path.length);
            MemorySegment text = arena.allocateFrom(JAVA_BYTE, message.getBytes(StandardCharsets.UTF_8));
            int descriptor = (int) socket.invokeExact((int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
            long sent = (long) sendmsg.invokeExact(descriptor, header(arena, address, text, attached), 0);
            int _ = (int) close.invokeExact(descriptor);
            if (sent < 0) {
                LOG.warn("cannot send the status to systemd at {} (NOTIFY_SOCKET)", name);
            }
        } catch (Throwable e) {
            throw new IllegalStateException("a call of the C library failed", e);
        }
    }

    /** A struct msghdr, each of whose seven fields takes eight bytes. */
    private static MemorySegment header(Arena arena, MemorySegment address, MemorySegment text, int attached) {
        MemorySegment vector = arena.allocateFrom(JAVA_LONG, text.address(), text.byteSize());
        MemorySegment rights = arena.allocateFrom(JAVA_LONG, RIGHTS_BYTES, 0, 0);
        rights.setAtIndex(JAVA_INT, 2, SOL_SOCKET);
        rights.setAtIndex(JAVA_INT, 3, SCM_RIGHTS);
        rights.setAtIndex(JAVA_INT, 4, attached);
        long rightsBytes = attached == NO_DESCRIPTOR ? 0 : rights.byteSize();
        return arena.allocateFrom(
                JAVA_LONG,
                address.address(),
                address.byteSize(),
                vector.address(),
                1,
                rights.address(),
                rightsBytes,
                0);
    }
}

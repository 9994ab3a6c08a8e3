package io.coffer.common.io;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Memory outside the heap that is freed by a call. On Linux it can lie in one file without a name or a disk, from which the kernel sends
 * it to sockets without copying. Thread-safe.
 *
 * <p>A socket may refer to pages of that file long after they were sent. So no place in the file is ever used twice: freeing cuts a hole,
 * which leaves the pages as they are for whoever still refers to them.
 */
@SuppressWarnings("restricted") // the descriptors are those of the C library
final class NativeMemory {
    /** Every area has a huge page's worth of the file for itself, because a hole in a part of a huge page would zero it in place. */
    static final int MAX_FILE_AREA_BYTES = 2 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(NativeMemory.class);

    /** A quarter of the mappings that Linux allows a process by default. */
    private static final int MAX_MAPPED = 16_000;

    private static final long FILE_BYTES = 1L << 62;
    private static final int MFD_CLOEXEC = 1;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_SHARED = 1;
    private static final int MADV_NOHUGEPAGE = 15;
    private static final MemoryLayout INT = ValueLayout.JAVA_INT;
    private static final MemoryLayout LONG = ValueLayout.JAVA_LONG;
    private static final MethodHandle MALLOC = link("malloc", FunctionDescriptor.of(LONG, LONG));
    private static final MethodHandle FREE = link("free", FunctionDescriptor.ofVoid(LONG));

    /** @param file null unless the memory lies in the file, at {@code position} */
    record Area(long address, int length, @Nullable FileChannel file, long position) {}

    /** Made when it is first needed. */
    private static final class Shared {
        static final @Nullable NativeMemory FILE = open();
    }

    private final MethodHandle mmap = link("mmap", FunctionDescriptor.of(LONG, LONG, LONG, INT, INT, INT, LONG));
    private final MethodHandle munmap = link("munmap", FunctionDescriptor.of(INT, LONG, LONG));
    private final MethodHandle madvise = link("madvise", FunctionDescriptor.of(INT, LONG, LONG, INT));
    private final MethodHandle fallocate = link("fallocate", FunctionDescriptor.of(INT, INT, INT, LONG, LONG));
    private final AtomicLong end = new AtomicLong();
    private final AtomicInteger mapped = new AtomicInteger();
    private final int descriptor;
    private final RandomAccessFile file;

    private NativeMemory(int descriptor) throws IOException {
        this.descriptor = descriptor;
        this.file = new RandomAccessFile("/proc/self/fd/" + descriptor, "rw");
        file.setLength(FILE_BYTES);
    }

    private static MethodHandle link(String name, FunctionDescriptor descriptor) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor);
    }

    private static @Nullable NativeMemory open() {
        try (Arena arena = Arena.ofConfined()) {
            MethodHandle create = link("memfd_create", FunctionDescriptor.of(INT, LONG, INT));
            int descriptor =
                    (int) create.invokeExact(arena.allocateFrom("coffer-cache").address(), MFD_CLOEXEC);
            return descriptor < 0 ? null : new NativeMemory(descriptor);
        } catch (Throwable e) {
            LOG.debug("this system has no memory-backed files, so cached bytes are copied to sockets", e);
            return null;
        }
    }

    /**
     * Null if the system has no memory.
     *
     * @param inFile whether it should lie in the file if that is possible
     */
    static @Nullable Area allocate(int length, boolean inFile) {
        try {
            NativeMemory shared = inFile && length <= MAX_FILE_AREA_BYTES ? Shared.FILE : null;
            Area area = shared == null ? null : shared.map(length);
            if (area != null) {
                return area;
            }
            long address = (long) MALLOC.invokeExact((long) length);
            return address == 0 ? null : new Area(address, length, null, 0);
        } catch (Throwable e) {
            throw new IllegalStateException("the C library could not be called", e);
        }
    }

    private @Nullable Area map(int length) throws Throwable {
        if (mapped.get() >= MAX_MAPPED) {
            return null;
        }
        long position = end.getAndAdd(MAX_FILE_AREA_BYTES);
        long address = (long) mmap.invokeExact(0L, (long) length, PROT_READ_WRITE, MAP_SHARED, descriptor, position);
        if (address == -1) {
            return null;
        }
        mapped.incrementAndGet();
        int _ = (int) madvise.invokeExact(address, (long) length, MADV_NOHUGEPAGE);
        return new Area(address, length, file.getChannel(), position);
    }

    static void free(Area area) {
        try {
            if (area.file() == null) {
                FREE.invokeExact(area.address());
            } else {
                Objects.requireNonNull(Shared.FILE).unmap(area);
            }
        } catch (Throwable e) {
            throw new IllegalStateException("the C library could not be called", e);
        }
    }

    private void unmap(Area area) throws Throwable {
        int unmapped = (int) munmap.invokeExact(area.address(), (long) area.length());
        int cut = (int) fallocate.invokeExact(
                descriptor, Libc.FALLOC_FL_PUNCH_HOLE | Libc.FALLOC_FL_KEEP_SIZE, area.position(), (long)
                        MAX_FILE_AREA_BYTES);
        mapped.decrementAndGet();
        if (unmapped != 0 || cut != 0) {
            LOG.warn("{} bytes of the cache's memory could not be released", area.length());
        }
    }
}

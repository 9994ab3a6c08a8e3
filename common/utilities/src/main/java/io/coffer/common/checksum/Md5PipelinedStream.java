package io.coffer.common.checksum;

import java.nio.ByteBuffer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The MD5 of a long stream, computed by one of the {@link HashThreads} while the stream's owner goes on receiving and storing. MD5 is the
 * slowest step of an upload and cannot be split, so a lone upload is as fast as this thread is kept busy.
 *
 * <p>The owner copies bytes into the thread's ring, and the thread hashes them until the ring is empty. Then it gives the ring back, so a slow
 * client holds neither thread nor memory. The digest belongs to that thread while there is a ring, and to the owner while there is none.
 */
final class Md5PipelinedStream implements Md5Stream {
    /** Fewer bytes are hashed sooner than a thread is woken. */
    private static final int MIN_HANDED_BYTES = 8 * 1024;

    /** Bytes are copied and hashed in steps of this size, so that each side soon sees what the other has done. */
    private static final int STEP_BYTES = 64 * 1024;

    /**
     * An owner that has filled the ring is woken when the ring's size divided by this number is free again, and not
     * after each step.
     */
    private static final int ROOM_PART = 8;

    private final Checksummer md5 = Md5.newChecksummer();
    private final HashThreads threads;
    private final BooleanSupplier processorIsIdle;
    private final Runnable onClose;
    private boolean closed;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    // Guarded by the lock.
    private byte @Nullable [] ring;
    private long copied;
    private long hashed;
    private boolean copying;
    private boolean broken;

    /** @param processorIsIdle whether a second thread would get a processor; if not, handing bytes over only costs time */
    Md5PipelinedStream(HashThreads threads, BooleanSupplier processorIsIdle, Runnable onClose) {
        this.threads = threads;
        this.processorIsIdle = processorIsIdle;
        this.onClose = onClose;
    }

    @Override
    public void update(ByteBuffer data) {
        while (data.hasRemaining()) {
            if (!handOver(data)) {
                md5.update(data);
            }
        }
    }

    @Override
    public void update(byte[] data, int offset, int length) {
        update(ByteBuffer.wrap(data, offset, length));
    }

    /** Gives one step of the bytes to a thread. Returns false if none works for this stream, which leaves the digest to the caller. */
    private boolean handOver(ByteBuffer data) {
        lock.lock();
        try {
            while (ring != null && copied - hashed == ring.length) {
                changed.awaitUninterruptibly();
            }
            byte[] target = ring != null ? ring : startThread(data.remaining());
            if (target == null) {
                return false;
            }
            int at = (int) (copied % target.length);
            int room = Math.min(target.length - at, target.length - (int) (copied - hashed));
            int count = Math.min(Math.min(room, STEP_BYTES), data.remaining());
            copying = true;
            unlocked(() -> data.get(target, at, count));
            copied += count;
            return true;
        } finally {
            copying = false;
            changed.signal();
            lock.unlock();
        }
    }

    private byte @Nullable [] startThread(int bytes) {
        byte[] reserved = bytes >= MIN_HANDED_BYTES && processorIsIdle.getAsBoolean() ? threads.tryReserve() : null;
        if (reserved != null) {
            try {
                threads.run(() -> hashAll(reserved));
                ring = reserved;
                copied = 0;
                hashed = 0;
            } finally {
                if (ring == null) { // no thread could be started
                    threads.release(reserved);
                }
            }
        }
        return ring;
    }

    private void hashAll(byte[] source) {
        lock.lock();
        try {
            while (awaitBytes()) {
                int at = (int) (hashed % source.length);
                int count = (int) Math.min(Math.min(source.length - at, STEP_BYTES), copied - hashed);
                unlocked(() -> md5.update(source, at, count));
                hashed += count;
                if (copied - hashed <= source.length - source.length / ROOM_PART) {
                    changed.signal();
                }
            }
        } finally {
            broken |= hashed < copied;
            ring = null;
            threads.release(
                    copying ? new byte[source.length] : source); // only after a failure is a copy still under way
            changed.signal();
            lock.unlock();
        }
    }

    /** Whether there is more to hash. Bytes that are being copied are waited for, because the ring cannot be given back under them. */
    private boolean awaitBytes() {
        while (hashed == copied && copying) {
            changed.awaitUninterruptibly();
        }
        return hashed < copied;
    }

    private void unlocked(Runnable work) {
        lock.unlock();
        try {
            work.run();
        } finally {
            lock.lock();
        }
    }

    /** Returns when the digest has all bytes and belongs to the caller. */
    private void drain() {
        lock.lock();
        try {
            while (ring != null) {
                changed.awaitUninterruptibly();
            }
            if (broken) {
                throw new IllegalStateException("the thread that hashed this stream has failed");
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public byte[] digest() {
        drain();
        return md5.digest();
    }

    @Override
    public void reset() {
        drain();
        md5.reset();
    }

    /** A thread that is still at work ends by itself, after one ring at most. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            onClose.run();
        }
    }
}

package io.coffer.gateway.store.remote;

import io.coffer.common.unit.HeapShare;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Reads the answers of remotes into memory. Long ones take turns, so that together they stay within one limit while they arrive. Thread-safe; blocks. */
final class RemoteAnswers {
    /** Shorter answers never wait. The number of calls bounds them. */
    static final int UNCOUNTED_BYTES = 16 << 10;

    static final RemoteAnswers PROCESS =
            new RemoteAnswers((int) HeapShare.REMOTE_ANSWERS.bytes(), Duration.ofSeconds(20));

    private final int maxBytes;
    private final Duration patience;
    private final Semaphore free;

    RemoteAnswers(int maxBytes, Duration patience) {
        this.maxBytes = maxBytes;
        this.patience = patience;
        this.free = new Semaphore(maxBytes, true);
    }

    /** @param length negative if the remote has not announced it. The answer is then copied once, so it may have only half of the limit */
    byte[] read(InputStream body, long length) throws IOException {
        byte[] start = body.readNBytes(UNCOUNTED_BYTES);
        if (start.length < UNCOUNTED_BYTES) {
            return start;
        }
        if (length > maxBytes) {
            throw tooLong();
        }
        boolean announced = length >= start.length;
        int counted = announced ? (int) length : maxBytes;
        await(counted);
        try {
            byte[] all = Arrays.copyOf(start, announced ? counted : counted / 2);
            int size = start.length + body.readNBytes(all, start.length, all.length - start.length);
            if (body.read() >= 0) {
                throw tooLong();
            }
            return size == all.length ? all : Arrays.copyOf(all, size);
        } finally {
            free.release(counted);
        }
    }

    private void await(int bytes) throws IOException {
        try {
            if (!free.tryAcquire(bytes, patience.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new RemoteException("other answers take all the memory for the answers of remotes");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private static RemoteException tooLong() {
        return new RemoteException("the answer is too long for the memory budget of this gateway");
    }
}

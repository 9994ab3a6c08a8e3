package io.coffer.common.seal;

import io.coffer.common.unit.MemoryBudget;
import java.util.concurrent.Semaphore;

/**
 * Argon2id of RFC 9106 with given costs. The derivations of a process share an allowance of memory, and wait for it in
 * the order of their arrival. Callers bound the number that wait. Thread-safe.
 */
public record Argon2(int memoryKib, int passes, int lanes) {
    /** The smallest budget admits one derivation for a backup or for MinIO's protocol, and the standard budget two. */
    private static final int ALLOWANCE_KIB = (int) Math.max(64 << 10, MemoryBudget.PROCESS.atMost(128 << 10));

    static final Semaphore FREE_KIB = new Semaphore(ALLOWANCE_KIB, true);

    public Argon2 {
        if (lanes < 1 || passes < 1 || memoryKib < 8L * lanes) {
            throw new IllegalArgumentException("Argon2 needs a lane, a pass, and 8 KiB for each lane");
        }
    }

    /** @param bytes at most 64 */
    public byte[] derive(byte[] secret, byte[] salt, int bytes) {
        int admitted = Math.min(memoryKib, ALLOWANCE_KIB);
        FREE_KIB.acquireUninterruptibly(admitted);
        try {
            return Argon2Memory.derive(this, secret, salt, bytes);
        } finally {
            FREE_KIB.release(admitted);
        }
    }
}

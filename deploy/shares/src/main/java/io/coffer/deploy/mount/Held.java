package io.coffer.deploy.mount;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Lock;

/** Locks that are held until the end of a {@code try} block. */
@SuppressWarnings("LockNotBeforeTry")
final class Held implements AutoCloseable {
    private final Deque<Lock> locks = new ArrayDeque<>();

    private Held() {}

    static Held of(Lock lock) {
        return new Held().and(lock);
    }

    /** Keeps the folders of a node's share from being renamed. */
    static Held paths(Inode node) {
        return of(node.paths.readLock());
    }

    /** Like {@link #paths}, and also excludes other changes of the node. */
    static Held node(Inode node) {
        return paths(node).and(node.lock);
    }

    Held and(Lock lock) {
        lock.lock();
        locks.push(lock);
        return this;
    }

    @Override
    public void close() {
        locks.forEach(Lock::unlock);
    }
}

package io.coffer.gateway.store.payload;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Keeps a few objects that are costly to make for their next user. Further ones are left to the garbage collector. Thread-safe; it never blocks. */
final class Spares<T> {
    private final AtomicReferenceArray<T> idle = new AtomicReferenceArray<>(16);

    /** Returns null if there is none. */
    @Nullable
    T take() {
        for (int i = 0; i < idle.length(); i++) {
            T spare = idle.get(i);
            if (spare != null && idle.compareAndSet(i, spare, null)) {
                return spare;
            }
        }
        return null;
    }

    /** The caller must not use the object afterwards. */
    void giveBack(T spare) {
        for (int i = 0; i < idle.length(); i++) {
            if (idle.get(i) == null && idle.compareAndSet(i, null, spare)) {
                return;
            }
        }
    }
}

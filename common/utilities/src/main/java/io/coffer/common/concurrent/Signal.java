package io.coffer.common.concurrent;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Notifies its listeners of an event. It keeps no state, so a listener is called only for events after its
 * registration. Thread-safe.
 */
public final class Signal {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** Ends the calls of one listener. */
    @FunctionalInterface
    public interface Listening extends AutoCloseable {
        @Override
        void close();
    }

    /** Calls the listeners on this thread. */
    public void raise() {
        listeners.forEach(Runnable::run);
    }

    /** @param listener must return at once */
    public Listening listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}

package io.coffer.common.trace;

import org.jspecify.annotations.Nullable;

/**
 * Holds the tracer of the process, which any code can reach statically, like a logger. While no tracer is installed,
 * each call costs only the read of a field.
 */
public final class Tracing {
    private static volatile @Nullable Tracer tracer;

    private Tracing() {}

    /** Sends all later spans to this tracer. */
    public static void install(Tracer installed) {
        tracer = installed;
    }

    /** Stops tracing, unless another tracer was installed meanwhile. */
    public static void remove(Tracer removed) {
        if (removed.equals(tracer)) {
            tracer = null;
        }
    }

    public static boolean isOn() {
        return tracer != null;
    }

    /** The first span in this cluster of a request that came from a client. */
    public static Span begin(String name, @Nullable TraceParent client) {
        Tracer current = tracer;
        return current == null ? Span.NONE : current.begin(Span.Kind.SERVER, name, client);
    }

    /** Begins the server span of a call from another process of the cluster; none if the caller is not traced. */
    public static Span serve(String name, @Nullable TraceParent caller) {
        Tracer current = tracer;
        return current == null || caller == null ? Span.NONE : current.begin(Span.Kind.SERVER, name, caller);
    }

    /** Begins the client span of a call to another process; none if this thread's work is not traced. */
    public static Span call(String name) {
        Tracer current = tracer;
        if (current == null) {
            return Span.NONE;
        }
        TraceParent parent = Work.current().span();
        return parent == null ? Span.NONE : current.begin(Span.Kind.CLIENT, name, parent);
    }
}

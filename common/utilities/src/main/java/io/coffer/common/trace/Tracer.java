package io.coffer.common.trace;

import org.jspecify.annotations.Nullable;

/** Creates spans and exports them. Thread-safe; it never blocks its callers. */
public interface Tracer {
    /**
     * Begins a span.
     *
     * @param parent the parent span; null for the root of a trace
     * @return {@link Span#NONE} if the trace isn't wanted
     */
    Span begin(Span.Kind kind, String name, @Nullable TraceParent parent);
}

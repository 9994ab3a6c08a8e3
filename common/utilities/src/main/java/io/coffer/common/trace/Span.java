package io.coffer.common.trace;

import org.jspecify.annotations.Nullable;

/** A piece of work in a trace, from its beginning to its {@link #end}. Thread-safe. */
public interface Span {
    /** The span of untraced work. */
    Span NONE = new Span() {
        @Override
        public @Nullable TraceParent link() {
            return null;
        }

        @Override
        public void rename(String name) {}

        @Override
        public void put(String key, String value) {}

        @Override
        public void put(String key, long value) {}

        @Override
        public void fail(String why) {}

        @Override
        public void end() {}
    };

    /** The role of a span in a call. */
    enum Kind {
        CLIENT,
        SERVER
    }

    /** The parent for child spans; null for untraced work. */
    @Nullable
    TraceParent link();

    void rename(String name);

    void put(String key, String value);

    void put(String key, long value);

    /** Marks the span as failed. */
    void fail(String why);

    /** Ends the span, once. It does not block. */
    void end();
}

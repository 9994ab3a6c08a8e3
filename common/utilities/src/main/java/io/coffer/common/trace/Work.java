package io.coffer.common.trace;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The request on whose behalf a thread works. It belongs to one thread at a time: code that hands work to another
 * thread passes {@link #current} along and {@linkplain #enter enters} it there.
 *
 * @param request the request id that the client receives; empty for work that no client asked for
 * @param span the parent of this work's spans; null if it is not traced
 */
public record Work(String request, @Nullable TraceParent span, Timing timing) {
    /** The key of the request id in the logging context, as the log's format names it. */
    public static final String LOG_KEY = "request";

    /** The work of a thread that serves no request. */
    public static final Work NONE = new Work("", null);

    /**
     * The length limit of a request id, which bounds the text that another process can put into the log. Real ids are a
     * quarter as long.
     */
    private static final int MAX_REQUEST_CHARS = 64;

    private static final ThreadLocal<Work> CURRENT = new ThreadLocal<>();

    /** A period of work for a request. It must be closed on the thread that opened it. */
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    private static final Scope UNCHANGED = () -> {};

    /** Work that isn't timed. */
    public Work(String request, @Nullable TraceParent span) {
        this(request, span, Timing.NONE);
    }

    /** Work that is neither traced nor timed. */
    public Work(String request) {
        this(request, null);
    }

    /** The work of the calling thread. */
    public static Work current() {
        Work current = CURRENT.get();
        return current == null ? NONE : current;
    }

    /** The work with a request id from another process; {@link #NONE} if the id is missing or malformed. */
    public static Work from(@Nullable String request) {
        return request == null || request.isEmpty() || !isId(request) ? NONE : new Work(request);
    }

    /** The same work inside a span. */
    public Work in(Span inner) {
        TraceParent link = inner.link();
        return link == null ? this : new Work(request, link, timing);
    }

    private static boolean isId(String text) {
        if (text.length() > MAX_REQUEST_CHARS) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!(c >= '0' && c <= '9' || c >= 'A' && c <= 'Z' || c >= 'a' && c <= 'z' || c == '-')) {
                return false;
            }
        }
        return true;
    }

    /** Makes this the calling thread's work until the scope is closed, which restores the previous work. */
    public Scope enter() {
        Work before = current();
        if (before.equals(this)) {
            return UNCHANGED;
        }
        set(this);
        return () -> set(before);
    }

    private static void set(Work work) {
        if (work.request.isEmpty()) {
            MDC.remove(LOG_KEY);
        } else {
            MDC.put(LOG_KEY, work.request);
        }
        if (work.equals(NONE)) {
            CURRENT.remove();
        } else {
            CURRENT.set(work);
        }
    }
}

package io.coffer.gateway.store.metadata;

import java.time.Duration;

/**
 * Keeps one request from waiting out the metadata deadline several times, which could happen because some steps continue without an
 * answer. After one call has timed out, the request's later calls wait only briefly, until one is answered.
 */
public final class RequestDeadline {
    /** A brief wait is such a part of the deadline: enough for a group that works. */
    private static final int BRIEF_PART = 10;

    private static final ScopedValue<RequestDeadline> CURRENT = ScopedValue.newInstance();

    private boolean exhausted;

    private RequestDeadline() {}

    /** Runs a request on this thread. */
    public static void during(Runnable request) {
        ScopedValue.where(CURRENT, new RequestDeadline()).run(request);
    }

    static boolean isInRequest() {
        return CURRENT.isBound();
    }

    /** How long a call that begins now may take. Outside a request, that is always the deadline. */
    static Duration of(Duration deadline) {
        return CURRENT.isBound() && CURRENT.get().exhausted ? deadline.dividedBy(BRIEF_PART) : deadline;
    }

    /** Notes that a call of this thread had no answer within its time. */
    static void exhaust() {
        note(true);
    }

    /** Notes that a call of this thread was answered. */
    static void restore() {
        note(false);
    }

    private static void note(boolean exhausted) {
        if (CURRENT.isBound()) {
            CURRENT.get().exhausted = exhausted;
        }
    }
}

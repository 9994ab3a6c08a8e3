package io.coffer.deploy.declared;

import java.io.IOException;

/**
 * The result of comparing an item with the store.
 *
 * @param from the present value; empty if there is none
 * @param to the declared value, or the reason of a conflict or a skip. Never a secret
 */
record Finding(Plan.Action action, String from, String to, Write write) {
    static final Finding SAME = new Finding(Plan.Action.NONE, "", "", () -> {});

    @FunctionalInterface
    interface Write {
        void run() throws IOException;
    }

    /** A write has failed, but the other items are applied, and the next start tries again. */
    static final class PostponedException extends IOException {
        PostponedException(String reason) {
            super(reason);
        }
    }

    static Finding create(Write write) {
        return set("", "", write);
    }

    static Finding set(String from, String to, Write write) {
        return new Finding(from.isEmpty() ? Plan.Action.CREATE : Plan.Action.UPDATE, from, to, write);
    }

    static Finding conflict(String reason) {
        return new Finding(Plan.Action.CONFLICT, "", reason, () -> {});
    }

    static Finding skip(String reason) {
        return new Finding(Plan.Action.SKIP, "", reason, () -> {});
    }
}

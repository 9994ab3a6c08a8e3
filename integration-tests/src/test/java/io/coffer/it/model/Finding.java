package io.coffer.it.model;

import org.jspecify.annotations.Nullable;

/**
 * A broken promise.
 *
 * @param key null if it does not concern one key
 * @param expected the version of the model that it concerns, if any
 * @param seen the version of the store that it concerns, if any
 */
record Finding(
        Promise promise,
        @Nullable Key key,
        @Nullable Version expected,
        @Nullable Seen seen,
        String text) {
    static Finding of(Promise promise, String text) {
        return new Finding(promise, null, null, null, text);
    }

    static Finding of(Promise promise, Key key, String text) {
        return new Finding(promise, key, null, null, text);
    }

    @Override
    public String toString() {
        return "\"" + promise.words + "\" is broken: " + (key == null ? "" : key + ": ") + text;
    }
}

package io.coffer.it.model;

import org.jspecify.annotations.Nullable;

/**
 * A broken promise.
 *
 * @param key null if it does not concern one key
 */
record Finding(Promise promise, @Nullable Key key, String text) {
    static Finding of(Promise promise, String text) {
        return new Finding(promise, null, text);
    }

    static Finding of(Promise promise, Key key, String text) {
        return new Finding(promise, key, text);
    }

    @Override
    public String toString() {
        return "\"" + promise.words + "\" is broken: " + (key == null ? "" : key + ": ") + text;
    }
}

package io.coffer.gateway.store.payload;

/** Compares data keys for the tests of other packages. */
public final class DataKeyProbe {
    private DataKeyProbe() {}

    public static boolean isSame(DataKey one, DataKey other) {
        return one.isSameAs(other);
    }
}

package io.coffer.deploy.declared;

import java.io.IOException;
import java.util.List;

/**
 * One thing or one setting that a file declares. It is compared, changed and remembered on its own.
 *
 * @param name unique in a file, such as "versioning of bucket photos". Its hash is stored, so the wording must stay
 * @param value the declared value; empty if the item is only the existence of something
 * @param needs the items that must exist first
 */
record Item(String name, String value, Secrecy secrecy, List<Item> needs, Comparison comparison) {
    /** A value with a secret is never shown, and never hashed without a key. */
    enum Secrecy {
        NONE,
        /** The value contains secrets, and a file may return to an earlier one. */
        PARTLY,
        /** The value is a secret, which a start applies only once. */
        WHOLLY
    }

    boolean secret() {
        return secrecy == Secrecy.WHOLLY;
    }

    /** Reads the store and changes nothing in it. The items in {@code needs} may still be missing. */
    @FunctionalInterface
    interface Comparison {
        Finding with(Store store) throws IOException;
    }

    static Item thing(String name, List<Item> needs, Comparison comparison) {
        return new Item(name, "", Secrecy.NONE, needs, comparison);
    }

    /** A setting of this item. */
    Item part(String setting, String declared, Comparison ofSetting) {
        return new Item(setting + " of " + name, declared, Secrecy.NONE, List.of(this), ofSetting);
    }

    @Override
    public String toString() {
        return name;
    }
}

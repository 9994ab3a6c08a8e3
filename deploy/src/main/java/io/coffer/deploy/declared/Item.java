package io.coffer.deploy.declared;

import java.io.IOException;
import java.util.List;

/**
 * One thing or one setting that a file declares. It is compared, changed and remembered on its own.
 *
 * @param name unique in a file, such as "versioning of bucket photos". Its hash is stored, so the wording must stay
 * @param value the declared value; empty if the item is only the existence of something
 * @param secret whether the value must neither be shown nor hashed without a key
 * @param needs the items that must exist first
 */
record Item(String name, String value, boolean secret, List<Item> needs, Comparison comparison) {
    /** Reads the store and changes nothing in it. The items in {@code needs} may still be missing. */
    @FunctionalInterface
    interface Comparison {
        Finding with(Store store) throws IOException;
    }

    static Item thing(String name, List<Item> needs, Comparison comparison) {
        return new Item(name, "", false, needs, comparison);
    }

    /** A setting of this item. */
    Item part(String setting, String declared, Comparison ofSetting) {
        return new Item(setting + " of " + name, declared, false, List.of(this), ofSetting);
    }

    @Override
    public String toString() {
        return name;
    }
}

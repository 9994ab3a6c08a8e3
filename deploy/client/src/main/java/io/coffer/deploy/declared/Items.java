package io.coffer.deploy.declared;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the items of a file in the order in which they are applied. */
final class Items {
    private final Map<String, Item> byName = new LinkedHashMap<>();

    Item add(Item item) {
        checkArgument(byName.putIfAbsent(item.name(), item) == null, "%s is declared twice", item.name());
        return item;
    }

    /** The declared items among these names. A file may also refer to things that exist only in the store. */
    List<Item> declared(String... names) {
        return Stream.of(names).filter(byName::containsKey).map(byName::get).toList();
    }

    List<Item> all() {
        return List.copyOf(byName.values());
    }

    static String account(String name) {
        return "account " + name;
    }

    /** @param kind user, group or policy */
    static String entity(String kind, String account, String name) {
        return kind + " " + account + "/" + name;
    }
}

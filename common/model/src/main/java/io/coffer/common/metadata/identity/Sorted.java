package io.coffer.common.metadata.identity;

import io.coffer.proto.metadata.IdentityMessages;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Keeps the collections of entities in one order, so that equal entities have equal bytes. */
final class Sorted {
    private Sorted() {}

    static List<String> set(List<String> texts) {
        return List.copyOf(new TreeSet<>(texts));
    }

    static Map<String, String> map(Map<String, String> texts) {
        return texts.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(texts));
    }

    static List<IdentityMessages.NamedText> toMessages(Map<String, String> texts) {
        return texts.entrySet().stream()
                .map(one -> IdentityMessages.NamedText.newBuilder()
                        .setName(one.getKey())
                        .setText(one.getValue())
                        .build())
                .toList();
    }

    static Map<String, String> fromMessages(List<IdentityMessages.NamedText> messages) {
        Map<String, String> texts = new TreeMap<>();
        messages.forEach(m -> texts.put(m.getName(), m.getText()));
        return texts;
    }
}

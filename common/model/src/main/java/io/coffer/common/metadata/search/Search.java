package io.coffer.common.metadata.search;

import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.proto.metadata.SearchMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The conditions that a current object must all meet, and the order of the results. In a pattern, {@code *} stands for any text.
 *
 * @param name a pattern for the {@link #nameOf name} of the key
 * @param minSize like the other bounds, inclusive
 * @param minMillis the earliest time of modification
 */
public record Search(
        String prefix,
        String name,
        List<Condition> tags,
        List<Condition> userMetadata,
        long minSize,
        long maxSize,
        long minMillis,
        long maxMillis,
        Order order) {
    public static final String ANY = "*";

    /**
     * The end of the range of characters whose case is folded: the Latin, Greek and Cyrillic letters. Stored rows
     * depend on the folding, and no version of Unicode changes the cases of these letters.
     */
    private static final int END_OF_FOLDED = 0x530;

    public Search {
        if (minSize < 0 || maxSize < 0 || minMillis < 0 || maxMillis < 0) {
            throw new IllegalArgumentException("a search has a negative bound");
        }
        name = fold(name);
        tags = List.copyOf(tags);
        userMetadata = List.copyOf(userMetadata);
    }

    /** A tag, or an entry of the user metadata, with this name and a value that matches the pattern. */
    public record Condition(String name, String pattern) {
        private boolean isMetBy(Map<String, String> values) {
            String value = values.get(name);
            return value != null && matches(pattern, value);
        }

        ValueMessages.Attribute toMessage() {
            return ValueMessages.Attribute.newBuilder()
                    .setName(name)
                    .setValue(pattern)
                    .build();
        }

        static Condition fromMessage(ValueMessages.Attribute m) {
            return new Condition(m.getName(), m.getValue());
        }
    }

    /** The first criterion of the order. The second is always the key. */
    public enum Order {
        KEY,
        NEWEST,
        LARGEST;

        SearchMessages.SearchOrder toMessage() {
            return switch (this) {
                case KEY -> SearchMessages.SearchOrder.BY_KEY;
                case NEWEST -> SearchMessages.SearchOrder.NEWEST_FIRST;
                case LARGEST -> SearchMessages.SearchOrder.LARGEST_FIRST;
            };
        }

        static Order fromMessage(SearchMessages.SearchOrder m) {
            return switch (m) {
                case BY_KEY -> KEY;
                case NEWEST_FIRST -> NEWEST;
                case LARGEST_FIRST -> LARGEST;
                case UNRECOGNIZED -> throw new IllegalArgumentException("an unknown order of a search");
            };
        }
    }

    /** The last segment of a key, without the slash that ends a folder, and in lower case. */
    public static String nameOf(String key) {
        int end = key.endsWith("/") ? key.length() - 1 : key.length();
        return fold(key.substring(key.lastIndexOf('/', end - 1) + 1, end));
    }

    /** The pattern for the name as it was given, with composed letters, and with the decomposed ones that macOS writes. */
    public List<String> spellings() {
        return Stream.of(name, in(Normalizer.Form.NFC, name), in(Normalizer.Form.NFD, name))
                .distinct()
                .toList();
    }

    private static String in(Normalizer.Form form, String text) {
        return fold(Normalizer.normalize(text, form));
    }

    private static String fold(String text) {
        char[] folded = text.toCharArray();
        for (int i = 0; i < folded.length; i++) {
            folded[i] = folded[i] < END_OF_FOLDED ? Character.toLowerCase(folded[i]) : folded[i];
        }
        return new String(folded);
    }

    /**
     * Whether the metadata of an object are shown only to clients that send its encryption key, which a search cannot
     * do.
     */
    public static boolean hidesMetadata(ObjectAttributes attributes) {
        Encryption encryption = attributes.encryption();
        return encryption != null && encryption.method() == Encryption.Method.CUSTOMER_KEY;
    }

    public boolean matches(ObjectVersion object) {
        ObjectAttributes attributes = object.attributes();
        return object.key().startsWith(prefix)
                && object.size() >= minSize
                && object.size() <= maxSize
                && object.modifiedMillis() >= minMillis
                && object.modifiedMillis() <= maxMillis
                && tags.stream().allMatch(tag -> tag.isMetBy(attributes.tags()))
                && userMetadata.stream()
                        .allMatch(entry -> !hidesMetadata(attributes) && entry.isMetBy(attributes.userMetadata()))
                && matchesName(nameOf(object.key()));
    }

    /**
     * Whether a name matches the pattern in any of its spellings. Another spelling must also match in composed form,
     * because a decomposed Korean syllable can be the beginning of another syllable.
     */
    private boolean matchesName(String own) {
        return matches(name, own)
                || (matches(in(Normalizer.Form.NFC, name), in(Normalizer.Form.NFC, own))
                        && spellings().stream().anyMatch(spelling -> matches(spelling, own)));
    }

    private static boolean matches(String pattern, String text) {
        String[] pieces = pattern.split("\\*", -1);
        if (pieces.length == 1) {
            return pattern.equals(text);
        }
        int at = text.startsWith(pieces[0]) ? pieces[0].length() : -1;
        for (int i = 1; at >= 0 && i < pieces.length - 1; i++) {
            int found = text.indexOf(pieces[i], at);
            at = found < 0 ? -1 : found + pieces[i].length();
        }
        String last = pieces[pieces.length - 1];
        return at >= 0 && text.length() - last.length() >= at && text.endsWith(last);
    }

    public SearchPosition positionOf(ObjectVersion object) {
        long rank = switch (order) {
            case KEY -> 0;
            case NEWEST -> SearchPosition.rankOf(object.modifiedMillis());
            case LARGEST -> SearchPosition.rankOf(object.size());
        };
        return new SearchPosition(rank, object.key());
    }
}

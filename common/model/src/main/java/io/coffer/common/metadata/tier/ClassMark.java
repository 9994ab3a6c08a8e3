package io.coffer.common.metadata.tier;

import io.coffer.common.metadata.object.ObjectAttributes;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Records which defined {@link StorageClass} a version belongs to. It is stored among the headers, and is never sent to
 * a client. A version that has only the name of a class, or the id of a class that is not defined, is stored like all
 * others of its bucket.
 *
 * @param id 0 for none
 * @param archive whether clients must restore the version before they read it
 */
public record ClassMark(long id, boolean archive) {

    public static final ClassMark NONE = new ClassMark(0, false);

    private static final String NAME = "x-amz-storage-class";
    private static final String MARK = "x-coffer-class";
    private static final String ARCHIVE = " archive";
    private static final Pattern FORM = Pattern.compile("4\\p{XDigit}{15}(" + ARCHIVE + ")?");

    public static ClassMark of(ObjectAttributes attributes) {
        String text = attributes.headers().get(MARK);
        return text == null || !FORM.matcher(text).matches()
                ? NONE
                : new ClassMark(HexFormat.fromHexDigitsToLong(text, 0, 2 * Long.BYTES), text.endsWith(ARCHIVE));
    }

    /** The name that clients see; empty for STANDARD. */
    public static String nameIn(ObjectAttributes attributes) {
        return attributes.headers().getOrDefault(NAME, "");
    }

    /** @param name empty for STANDARD */
    public ObjectAttributes onto(ObjectAttributes attributes, String name) {
        Map<String, String> headers = new HashMap<>(attributes.headers());
        headers.remove(NAME);
        headers.remove(MARK);
        if (!name.isEmpty()) {
            headers.put(NAME, name);
        }
        if (id != 0) {
            headers.put(MARK, HexFormat.of().toHexDigits(id) + (archive ? ARCHIVE : ""));
        }
        return attributes.withHeaders(headers);
    }
}

package io.coffer.gateway.core.audit;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A text that somebody looks for in audit records or recent requests. Its case and the spaces around it are ignored. Immutable. */
public final class SearchText {
    private static final String ANONYMOUS = "anonymous";

    /** Spaces of any kind at the ends, and the beginning of a bucket's address, which a target does not have. */
    private static final Pattern MARGINS = Pattern.compile("(?U)^\\s*(?:(?:s3://|arn:aws:s3:::)(?=\\S))?|\\s+$");

    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[t ](\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?)(?:z| utc)?");
    private static final Pattern NAME_IN_ARN = Pattern.compile(":(?:user/(?:.*/)?|assumed-role/|federated-user/)(.+)$");

    private final String text;

    /** The beginning of the times that the text names; empty if it is no time. */
    private final String time;

    public SearchText(String typed) {
        text = MARGINS.matcher(fold(typed)).replaceAll("");
        Matcher parts = TIME.matcher(text);
        time = parts.matches() ? parts.group(1) + 'T' + parts.group(2) : "";
    }

    /** The short name under which the console shows a sender, such as {@code ann@lab}. */
    public static String sender(String account, String principal, String claimed) {
        if (account.isEmpty()) {
            return !principal.isEmpty() ? principal : claimed.isEmpty() ? ANONYMOUS : claimed;
        }
        Matcher name = NAME_IN_ARN.matcher(principal);
        return name.find() ? name.group(1) + '@' + account : account;
    }

    /** True also if the text is empty. */
    public boolean is(String value) {
        return text.isEmpty() || text.equals(fold(value));
    }

    /** True also if the text is empty. */
    public boolean isPartOf(Stream<String> values) {
        return text.isEmpty() || values.anyMatch(value -> fold(value).contains(text));
    }

    /** Whether the text names a time in UTC, to the second or more exactly. */
    public boolean isTime(String iso8601) {
        return !time.isEmpty() && iso8601.startsWith(time);
    }

    /**
     * The words that the line of each matching record contains. A path, a sender or a response can span two fields, and other characters can be
     * escaped in the line.
     */
    Stream<String> words() {
        if (!time.isEmpty()) {
            return Stream.of(text.substring(0, "yyyy-mm-dd".length()));
        }
        return Stream.of(text.substring(text.lastIndexOf('/') + 1).split("[@ ]", -1))
                .filter(word -> word.matches("[ -~&&[^\"\\\\]]+") && !ANONYMOUS.contains(word));
    }

    static String fold(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}

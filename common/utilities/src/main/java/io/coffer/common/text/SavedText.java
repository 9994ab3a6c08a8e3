package io.coffer.common.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/** Decodes text in UTF-8, or in UTF-16 with a byte-order mark. The message of an {@link IOException} names the cause, and quotes no text. */
public final class SavedText {
    /** The replacement character, which a lenient decoder substitutes for invalid bytes. */
    public static final char NO_CHARACTER = '\ufffd';

    /** The spaces, dashes and quotation marks that word processors put in the place of plain ones. */
    private static final Pattern LOOK_ALIKE =
            Pattern.compile("[\u00a0\u2007\u202f\u200b\u2060\ufeff\u2010-\u2014\u2212\u2018-\u201f\u00ab\u00bb]");

    /** The no-break and zero-width spaces. Stored secrets and documents depend on this set. */
    private static final String OTHER_SPACES = "\u00a0\u2007\u202f\u200b\u2060\ufeff";

    private SavedText() {}

    /** Refuses invalid bytes. */
    public static String decode(ByteBuffer buffer) throws IOException {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        try {
            return reader(new ByteArrayInputStream(bytes), CodingErrorAction.REPORT)
                    .readAllAsString();
        } catch (CharacterCodingException e) {
            String text = decodeLeniently(bytes);
            throw new IOException(place(text, text.indexOf(NO_CHARACTER)) + " isn't in UTF-8", e);
        }
    }

    /** Replaces invalid bytes with {@link #NO_CHARACTER}, for formats whose comments may be in any encoding. */
    public static String decodeLeniently(byte[] bytes) throws IOException {
        return reader(new ByteArrayInputStream(bytes), CodingErrorAction.REPLACE)
                .readAllAsString();
    }

    /** The same for a stream. It waits for the first bytes. */
    public static BufferedReader lines(InputStream in) throws IOException {
        return new BufferedReader(reader(new BufferedInputStream(in), CodingErrorAction.REPLACE));
    }

    /** Converts text with a byte-order mark to plain UTF-8. Other bytes stay, because a certificate may be in DER. */
    public static byte[] toUtf8(byte[] bytes) throws IOException {
        return open(new ByteArrayInputStream(bytes)).hasBOM()
                ? decodeLeniently(bytes).getBytes(StandardCharsets.UTF_8)
                : bytes;
    }

    private static Reader reader(InputStream source, CodingErrorAction onInvalid) throws IOException {
        BOMInputStream in = open(source);
        Charset charset = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
        return new InputStreamReader(in, charset.newDecoder().onMalformedInput(onInvalid));
    }

    /** Refuses UTF-16 without a mark, which would pass as UTF-8 with other characters. */
    private static BOMInputStream open(InputStream source) throws IOException {
        source.mark(2);
        int first = source.read();
        int second = source.read();
        if (first == 0 || second == 0) {
            throw new IOException("it is binary, or in UTF-16 without a byte-order mark: save it in UTF-8");
        }
        source.reset();
        return BOMInputStream.builder()
                .setInputStream(source)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
    }

    /** Like {@link String#strip}, but also removes no-break and zero-width spaces. */
    public static String stripAllSpaces(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) {
            start++;
        }
        while (end > start && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    private static boolean isSpace(char c) {
        return Character.isWhitespace(c) || OTHER_SPACES.indexOf(c) >= 0;
    }

    /** For an error message: names the first character between two offsets that looks like a plain one. Null if there is none. */
    public static @Nullable String lookAlike(String text, int from, int to) {
        Matcher found = LOOK_ALIKE.matcher(text);
        if (!found.find(Math.clamp(from, 0, text.length())) || found.start() >= to) {
            return null;
        }
        int character = text.charAt(found.start());
        return "%s has U+%04X %s".formatted(place(text, found.start()), character, Character.getName(character));
    }

    /** The line and column of an offset, counted from 1. */
    public static String place(String text, int offset) {
        String before = text.substring(0, Math.clamp(offset, 0, text.length()));
        return "line " + (before.chars().filter(c -> c == '\n').count() + 1) + ", column "
                + (before.length() - before.lastIndexOf('\n'));
    }
}

package io.coffer.common.text;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Documents, configuration and keys as editors save them: in UTF-8 or UTF-16, with a byte-order mark or without. Text without a mark is
 * UTF-16 where one of its first two bytes is zero, which no character of such text is.
 */
public final class SavedText {
    /** The replacement character, which a lenient decoder substitutes for invalid bytes. */
    public static final char NO_CHARACTER = '\ufffd';

    private static final char BYTE_ORDER_MARK = '\ufeff';

    private SavedText() {}

    /**
     * The text without its byte-order mark.
     *
     * @throws CharacterCodingException if it is in neither encoding
     */
    public static String decode(ByteBuffer bytes) throws CharacterCodingException {
        String text = charsetOf(bytes).newDecoder().decode(bytes.duplicate()).toString();
        return withoutMark(text);
    }

    /** The same, with {@link #NO_CHARACTER} for whatever is no character. */
    public static String decodeLeniently(byte[] bytes) {
        return withoutMark(new String(bytes, charsetOf(ByteBuffer.wrap(bytes))));
    }

    /** The content of a file with one value, such as a secret, without the white space and the line end around it. */
    public static String value(byte[] bytes) {
        return strip(decodeLeniently(bytes));
    }

    /** The lines of a file or a pipe, without the byte-order mark. It waits for the first two bytes. */
    public static BufferedReader lines(InputStream in) throws IOException {
        byte[] start = in.readNBytes(2);
        BufferedReader lines = new BufferedReader(new InputStreamReader(
                new SequenceInputStream(new ByteArrayInputStream(start), in), charsetOf(ByteBuffer.wrap(start))));
        lines.mark(1);
        if (lines.read() != BYTE_ORDER_MARK) {
            lines.reset();
        }
        return lines;
    }

    /**
     * A moment, an amount or a name that was pasted from a web page or a word processor, as it would have been typed: with plain spaces and
     * dashes, and without quotation marks around it. It is not for secrets, in which every character counts.
     */
    public static String plain(String pasted) {
        StringBuilder plain = new StringBuilder();
        for (char c : strip(pasted).toCharArray()) {
            plain.append(LookAlikes.plain(c));
        }
        String text = plain.toString().replaceAll("\\s+", " ");
        return text.matches("[\"'].*[\"']")
                ? text.substring(1, text.length() - 1).strip()
                : text;
    }

    /** Where text that {@link #decode} refuses is in no encoding that it knows. */
    public static String undecodable(ByteBuffer bytes) {
        byte[] all = new byte[bytes.remaining()];
        bytes.duplicate().get(all);
        String text = decodeLeniently(all);
        return LookAlikes.place(text, Math.max(0, text.indexOf(NO_CHARACTER))) + " isn't in UTF-8";
    }

    /** The same bytes, or UTF-8 where they are UTF-16: for readers of formats such as PEM, which may be binary instead. */
    public static byte[] toUtf8(byte[] bytes) {
        return charsetOf(ByteBuffer.wrap(bytes)).equals(StandardCharsets.UTF_8)
                ? bytes
                : decodeLeniently(bytes).getBytes(StandardCharsets.UTF_8);
    }

    private static String withoutMark(String text) {
        return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    }

    private static Charset charsetOf(ByteBuffer bytes) {
        if (bytes.remaining() < 2) {
            return StandardCharsets.UTF_8;
        }
        int first = bytes.get(bytes.position()) & 0xff;
        int second = bytes.get(bytes.position() + 1) & 0xff;
        if (first == 0xff && second == 0xfe || first != 0 && second == 0) {
            return StandardCharsets.UTF_16LE;
        }
        if (first == 0xfe && second == 0xff || first == 0 && second != 0) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }

    /** The text without white space around it, no-break and invisible spaces included. */
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    private static boolean isBlank(char c) {
        return Character.isWhitespace(c) || LookAlikes.isSpace(c);
    }
}

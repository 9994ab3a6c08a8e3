package io.coffer.common.hardware;

import java.util.regex.Pattern;

/** Bounds the texts that come from firmware and tools, and keeps them on one line. */
final class DeviceText {
    static final int NAME_CHARS = 80;
    static final int SENTENCE_CHARS = 400;

    private static final Pattern BLANKS = Pattern.compile("[\\p{Cc}\\s]+");

    private DeviceText() {}

    static String of(String text, int maxChars) {
        String line = BLANKS.matcher(text).replaceAll(" ").strip();
        return line.substring(0, Math.min(line.length(), maxChars)).strip();
    }
}

package io.coffer.gateway.access.auth;

import io.coffer.gateway.core.header.HttpDate;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.OptionalLong;

/** Parses and formats the timestamps of signed requests. */
final class SignatureTime {
    private static final int ISO_BASIC_LENGTH = "yyyyMMddTHHmmssZ".length();

    /** The end of the year 9999. */
    private static final long LATEST_SECOND = 253_402_300_799L;

    private SignatureTime() {}

    /** Milliseconds since 1970 of {@code yyyyMMdd'T'HHmmss'Z'}; empty when it isn't that. */
    static OptionalLong parseIsoBasic(String text) {
        if (text.length() != ISO_BASIC_LENGTH || text.charAt(8) != 'T' || text.charAt(15) != 'Z') {
            return OptionalLong.empty();
        }
        return millis(digits(text, 0, 8), digits(text, 9, 15));
    }

    /** Whether the text is a day written {@code yyyyMMdd}. */
    static boolean isIsoBasicDate(String text) {
        return text.length() == 8 && millis(digits(text, 0, 8), 0).isPresent();
    }

    /** Empty unless the numbers are a date {@code yyyyMMdd} from the year 1 on, and a time {@code HHmmss}. */
    private static OptionalLong millis(int date, int time) {
        try {
            LocalDateTime moment = LocalDateTime.of(
                    date / 10_000, date / 100 % 100, date % 100, time / 10_000, time / 100 % 100, time % 100);
            return moment.getYear() < 1
                    ? OptionalLong.empty()
                    : OptionalLong.of(moment.toEpochSecond(ZoneOffset.UTC) * 1000);
        } catch (DateTimeException e) {
            return OptionalLong.empty();
        }
    }

    /** Milliseconds since 1970 of any spelling that S3 takes in Date and x-amz-date; empty when it is none of them, or before 1970. */
    static OptionalLong parse(String text) {
        OptionalLong basic = parseIsoBasic(text);
        if (basic.isPresent()) {
            return basic;
        }
        long second = HttpDate.parse(text).orElse(-1);
        return second < 0 || second > LATEST_SECOND ? OptionalLong.empty() : OptionalLong.of(second * 1000);
    }

    static String isoBasic(long millis) {
        LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(millis, 1000), 0, ZoneOffset.UTC);
        StringBuilder out = new StringBuilder(ISO_BASIC_LENGTH);
        pad(out, time.getYear(), 4);
        pad(out, time.getMonthValue(), 2);
        pad(out, time.getDayOfMonth(), 2);
        pad(out.append('T'), time.getHour(), 2);
        pad(out, time.getMinute(), 2);
        pad(out, time.getSecond(), 2);
        return out.append('Z').toString();
    }

    /** As the error documents write time: {@code 2013-05-24T00:00:00Z}. */
    static String iso(long millis) {
        return Instant.ofEpochSecond(Math.floorDiv(millis, 1000)).toString();
    }

    private static void pad(StringBuilder out, int value, int width) {
        String digits = Integer.toString(value);
        for (int i = digits.length(); i < width; i++) {
            out.append('0');
        }
        out.append(digits);
    }

    /** The number in the text's digits, or -1. */
    private static int digits(String text, int from, int to) {
        int value = 0;
        for (int i = from; i < to; i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            value = value * 10 + digit;
        }
        return value;
    }
}

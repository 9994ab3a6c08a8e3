package io.coffer.common.suite;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Damages valid inputs. It knows no format, but prefers the borders of values and elements, so that most of its inputs get past the syntax. */
final class Mutator {
    private static final Pattern WORD = Pattern.compile("[A-Za-z]+|[0-9]+");

    /** A whole value between the delimiters of XML, JSON, a query, a header or a path. */
    private static final Pattern VALUE = Pattern.compile(
            "(?<=>)[^<>]+(?=</)|(?<=[:\\[,]\")[^\"]*(?=\")|(?<==)[^&\\n\"]+|(?<=: )[^\\r\\n]+|(?<=/)[^/?\\s]+");

    /** An element of XML, an object or a member of JSON, a parameter or a line. */
    private static final Pattern ELEMENT =
            Pattern.compile("(?=(<(\\w+)>.*?</\\2>|\\{[^{}]*},?|\"[^\"]*\":\"[^\"]*\",?|(?<=[&?\\n])[^&?\\n]+[&\\n]))");

    private static final List<String> NUMBERS = words("""
            0|-1|-0|+1|1.5|1e9|1e999999999|1e99999999999|NaN|255|65536|2147483647|2147483648|-2147483648|4294967296|999999999999999999|\
            9223372036854775807|9223372036854775808|-9223372036854775808|7fffffff|ffffffff|7fffffffffffffff|9999999999999d|106751d|8EiB\
            """);

    private static final List<String> DATES = words("""
            0000-01-01T00:00:00Z|1969-12-31T23:59:59Z|9999-12-31T23:59:59-18:00|+999999999-12-31T23:59:59-18:00|+999999999-12-31T00:00:00Z|\
            -999999999-01-01T00:00:00+18:00|%2B999999999-12-31T00:00:00Z|%2B200000000-01-01T00:00:00Z|+200000000-01-01T00:00:00Z|2027-02-30|\
            -200000000-01-01T00:00:00Z|+999999999-12-31|+999999999-12|0000-01|9999-12|Fri, 31 Dec 9999 23:59:59 GMT\
            """);

    private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}|GMT");

    /** Lengths in binary formats, characters and their escapes, and pieces of syntax. */
    private static final List<String> OTHERS = words("""
            |\0\0\0\0|\177\377\377\377|\377\377\377\377|\200\0\0\0|\377\377\377\377\7|\177\377\377\377\377\377\377\377|\
            \0|\1|\t| |\r|\n|\r\n|\177|\377|\303\251|\304\260|\331\241|\342\200\250|\357\277\277|\355\240\200|\360\237\230\200|\357\273\277|\
            %|%0|%00|%01|%0A|%0D%0A|%2F|%25|%FF|%C4%B0|%EF%BF%BF|%F0%9F%98%80|\\|\\u0000|\\ud800|\\n|\\"|&#0;|&#10;|&#x10FFFF;|&#xD800;|&a;|\
            =?UTF-8?B?AA==?=|=?UTF-8?Q?=0D=0A?=|=?UTF-16?B?2AA=?=|=?x?Q?=?=|AAAA|AA==|____|\
            /|//|.|..|/../|:|::|*|?|,|;|=|&|-|"|'|@|#|${|${}|${aws:username}|${*}|arn:|arn:aws:s3:::|arn:aws:iam:::|::/0|[::|\
            null|true|[]|{}|[[]]|[null]|{"a":{}}|""|<a/>|<![CDATA[|<!--|<?a|<!DOCTYPE a [\1]>|<!DOCTYPE a [<!ENTITY b "c">]>|\
            <?xml version="1.1"?>|<?xml version="1.0" encoding="x"?>\
            """);

    /** Repeated, these nest deeply, or make wildcards and regular expressions go back. */
    private static final List<String> UNITS = List.of(
            "a",
            "9",
            "0",
            " ",
            "/",
            ".a",
            "a/",
            "a,",
            "a-",
            "a:",
            "a=",
            "*a",
            "*",
            "?",
            "%25",
            "\\",
            "[",
            "{\"a\":",
            "<a>",
            "&amp;",
            "${a}",
            "../",
            "\303\251",
            " xmlns:a" + Mutant.NUMBER + "=\"b\"");

    private final RandomGenerator random;

    Mutator(RandomGenerator random) {
        this.random = random;
    }

    /** Changes one of the samples. A quarter of the results have a long repetition, which stays within about {@code maxBytes}. */
    Mutant mutate(List<String> samples, int maxBytes) {
        String text = pick(samples);
        boolean repeats = random.nextInt(4) == 0;
        for (int edits = random.nextInt(2) * random.nextInt(3) + (repeats ? 0 : 1); edits > 0; edits--) {
            text = edit(text, pick(samples));
        }
        return repeats ? repeat(text, maxBytes) : Mutant.of(text);
    }

    private String edit(String text, String other) {
        Span span = span(text);
        String replacement = switch (random.nextInt(12)) {
            case 0 -> "";
            case 1 -> Character.toString(random.nextInt(256));
            case 2 -> span.of(text).repeat(2);
            case 3 -> span(other).of(other);
            case 4 -> span.of(text) + span(other).of(other);
            case 5 -> span.of(text) + pick(OTHERS);
            case 6 -> pick(OTHERS) + span.of(text);
            default -> extremeFor(span.of(text));
        };
        return text.substring(0, span.from) + replacement + (random.nextInt(30) == 0 ? "" : text.substring(span.to));
    }

    /** Mostly a value of the same kind, because its reader refuses the others at once. */
    private String extremeFor(String value) {
        List<String> alike = DATE.matcher(value).find() ? DATES : value.matches("[0-9].*") ? NUMBERS : OTHERS;
        return pick(random.nextInt(3) > 0 ? alike : pick(List.of(NUMBERS, DATES, OTHERS)));
    }

    private static List<String> words(String text) {
        return List.of(text.split("\\|", -1));
    }

    private Mutant repeat(String text, int maxBytes) {
        int kind = random.nextInt(5);
        Span found = span(text, kind < 2 ? WORD : kind == 2 ? ELEMENT : VALUE);
        // A word is repeated with the delimiter before or behind it.
        Span span = new Span(
                Math.max(0, found.from - (kind == 0 ? 1 : 0)), Math.min(text.length(), found.to + (kind == 1 ? 1 : 0)));
        String unit = kind > 2 || span.from == span.to ? pick(UNITS) : span.of(text);
        if (kind == 2 && random.nextBoolean()) {
            unit = unit.replaceFirst("(?<=\\w)(?=</|\"|=|:)", Mutant.NUMBER);
        }
        // The shorter lengths pass the limits of single fields.
        int bytes = Math.max(0, maxBytes - text.length()) >> (random.nextBoolean() ? 0 : random.nextInt(8));
        int times = bytes / unit.replace(Mutant.NUMBER, "00000").length();
        int at = random.nextBoolean() ? span.from : span.to;
        String spoiler = random.nextInt(4) == 0 ? pick(OTHERS) : "";
        return new Mutant(text.substring(0, at), unit, times, spoiler + text.substring(at));
    }

    private record Span(int from, int to) {
        String of(String text) {
            return text.substring(from, to);
        }
    }

    private Span span(String text) {
        return random.nextInt(6) == 0 ? anywhere(text) : span(text, pick(List.of(WORD, ELEMENT, VALUE, VALUE, VALUE)));
    }

    private Span span(String text, Pattern piece) {
        List<MatchResult> found = piece.matcher(text).results().toList();
        if (found.isEmpty()) {
            return anywhere(text);
        }
        MatchResult one = pick(found);
        // Elements overlap, so their pattern only looks ahead at its first group.
        return new Span(one.start(), one.end(Math.min(1, one.groupCount())));
    }

    private Span anywhere(String text) {
        int from = random.nextInt(text.length() + 1);
        return new Span(from, Math.min(text.length(), from + random.nextInt(5)));
    }

    private <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }
}

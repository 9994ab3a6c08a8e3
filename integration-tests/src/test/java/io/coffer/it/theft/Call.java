package io.coffer.it.theft;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One call of a table among the resources of this package. A line has the form
 *
 * <pre>ANSWERS METHOD TARGET [Header:value ...] [BODY] [-> variable=field ...]</pre>
 *
 * <p>Braces in the target make several calls, as in a shell. {@code $name} is a variable, and the arrow sets variables from the answer. JSON has ' for ".
 *
 * @param answers those that a full operator with the second factor may get: {@code ok}, {@code asks} for a request for approval, or the code of an error
 * @param answersWithoutFactor those of the root's permanent key. A line names them after a slash unless they are the usual refusal
 * @param rest the headers and the body
 */
record Call(
        Api api,
        List<String> answers,
        List<String> answersWithoutFactor,
        String method,
        String target,
        String rest,
        List<String> captures) {
    static final String OK = "ok";
    static final String ASKS = "asks";

    private static final Pattern BRACES = Pattern.compile("\\{([^}]*)}");

    /** The interfaces, in the order in which a thief uses them. */
    enum Api {
        S3,
        ADMIN,
        IAM,
        MINIO,
        SWIFT
    }

    static List<Call> table(Api api) {
        return table(api, api.name().toLowerCase(Locale.ROOT));
    }

    static List<Call> table(Api api, String name) {
        try (InputStream in = Call.class.getResourceAsStream(name + ".txt")) {
            return parse(api, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Call> parse(Api api, String lines) {
        return lines.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .flatMap(line -> {
                    String[] sides = line.split(" -> ", 2);
                    String[] words = (sides[0] + " ").split(" ", 4);
                    List<String> captures = sides.length == 1 ? List.of() : List.of(sides[1].split(" "));
                    String[] answers =
                            (words[0] + (api == Api.SWIFT ? "/403" : "/SecondFactorRequired")).split("/", -1);
                    return expand(words[2])
                            .map(target -> new Call(
                                    api,
                                    List.of(answers[0].split("\\|")),
                                    List.of(answers[1].split("\\|")),
                                    words[1],
                                    target,
                                    words[3].strip(),
                                    captures));
                })
                .toList();
    }

    private static Stream<String> expand(String target) {
        Matcher braces = BRACES.matcher(target);
        return braces.find()
                ? Stream.of(braces.group(1).split(",", -1))
                        .flatMap(choice ->
                                expand(target.substring(0, braces.start()) + choice + target.substring(braces.end())))
                : Stream.of(target);
    }

    String path() {
        return target.split("\\?", 2)[0];
    }

    @Override
    public String toString() {
        return api + " " + method + " " + target + " " + rest;
    }
}

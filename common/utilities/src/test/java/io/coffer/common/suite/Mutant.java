package io.coffer.common.suite;

import java.util.stream.Collectors;

/** An input of the {@link Fuzzer}, whose characters stand for bytes. It has a unit in its middle, which is repeated. */
public record Mutant(String before, String unit, int times, String after) {
    /** In a unit, this stands for the number of the repetition, so that repeated names can differ. */
    public static final String NUMBER = "\uffff";

    public static Mutant of(String text) {
        return new Mutant(text, "", 0, "");
    }

    Mutant withTimes(int other) {
        return new Mutant(before, unit, other, after);
    }

    String text() {
        StringBuilder text = new StringBuilder(before);
        for (int i = 1; i <= times; i++) {
            text.append(unit.contains(NUMBER) ? unit.replace(NUMBER, Integer.toString(i)) : unit);
        }
        return text.append(after).toString();
    }

    /** The Java expression that makes this input, for a regression case. */
    @Override
    public String toString() {
        return times == 0
                ? "Mutant.of(" + literal(before + after) + ")"
                : "new Mutant(%s, %s, %d, %s)".formatted(literal(before), literal(unit), times, literal(after));
    }

    private static String literal(String text) {
        return text.chars()
                .mapToObj(c -> switch (c) {
                    case '\n' -> "\\n";
                    case '"', '\\' -> "\\" + (char) c;
                    default ->
                        c >= ' ' && c <= '~' ? Character.toString(c) : (c > 0xff ? "\\u%04x" : "\\%03o").formatted(c);
                })
                .collect(Collectors.joining("", "\"", "\""));
    }
}

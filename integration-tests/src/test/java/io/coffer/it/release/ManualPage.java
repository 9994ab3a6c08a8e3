package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A page of the manual, whose indented lines are commands. */
public record ManualPage(String file) {
    private static final Pattern CALL = Pattern.compile("(?m)(?:^ {4,}|`)(coffer [^`#\\n]+)");

    /** The commands between a heading and the next one, as a script. Fails if there is none. */
    public String commands(String heading) throws IOException {
        String commands = Files.readAllLines(Checkout.directory().resolve(file)).stream()
                .dropWhile(line -> !line.matches("#+ " + Pattern.quote(heading)))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("    "))
                .map(String::strip)
                .collect(Collectors.joining("\n"));
        assertThat(commands).as("the commands below %s", heading).isNotEmpty();
        return commands;
    }

    /** Every call of {@code coffer} on the page, on an indented line or quoted in the text, without its comment. */
    public List<String> calls() throws IOException {
        return CALL.matcher(Files.readString(Checkout.directory().resolve(file)))
                .results()
                .map(call -> call.group(1).strip())
                .toList();
    }
}

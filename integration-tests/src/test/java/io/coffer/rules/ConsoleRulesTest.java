package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The console's forms and fields are built from its shared parts, also those that {@code EveryFormIT} cannot reach in a single node. */
final class ConsoleRulesTest {
    private static final Path SOURCES = Checkout.directory().resolve("gateway/console/src");

    /** The files with a form of their own, and their reasons. */
    private static final Map<String, String> OWN_FORMS = Map.of(
            "hardware/Partitions.tsx", "looks a bucket up",
            "people/Checker.tsx", "asks a question",
            "search/index.tsx", "searches",
            "session/SignInForm.tsx", "has no page behind it");

    /** The files with a plain field that looks like one of the kinds, and their reasons. */
    private static final Map<String, String> PLAIN_FIELDS = Map.of(
            "recovery/ChooseBucket.tsx",
            "filters the names of buckets",
            "security/deviceDialogs.tsx",
            "a one-time code is a text of digits");

    private static final String WORDS_OF_KINDS =
            "size|quota|bytes|below|bandwidth|days?|date|until|expires|interval|timeout|time|length|path|prefix|folder|accounts";

    @Test
    void everyChangeWithFieldsIsAFormDialog() throws IOException {
        assertThat(filesWith("<form\\b")).containsExactlyInAnyOrderElementsOf(OWN_FORMS.keySet());
    }

    @Test
    void numbersSizesTimesAndPathsHaveTheirSharedFields() throws IOException {
        String ofItsOwn = "<NumberInput|type=\"(number|date|datetime-local|time)\"|inputMode=\"numeric\"";
        String byLabel = "<TextInput\\b[^<]*?label=\\{[^}]*(?i:" + WORDS_OF_KINDS + ")\\b[^}]*}";
        assertThat(filesWith(ofItsOwn + "|" + byLabel)).containsExactlyInAnyOrderElementsOf(PLAIN_FIELDS.keySet());
    }

    /** The sources outside the shared parts that contain a pattern. */
    private static List<String> filesWith(String expression) throws IOException {
        Pattern pattern = Pattern.compile(expression);
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".tsx")).toList()) {
                String name = SOURCES.relativize(file).toString();
                if (!name.startsWith("ui/")
                        && pattern.matcher(Files.readString(file)).find()) {
                    found.add(name);
                }
            }
        }
        return found;
    }
}

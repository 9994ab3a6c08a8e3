package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The page on the requirements of the providers' guides is complete, and the tests that it names exist. */
final class RequirementsPageTest {
    private static final int REQUIREMENTS = 187;
    private static final String CLIENTS = "integration-tests/clients/";

    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `S-(\\d+)`(?: to `S-(\\d+)`)? \\|[^|]+\\|([^|]+)\\|([^|]+)\\|$");
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");

    private record Row(int first, int last, List<String> tests, String limits) {}

    private final Checkout checkout = Checkout.here();

    private final List<Row> rows = ROW.matcher(
                    Checkout.read(checkout.root.resolve("integration-tests/requirements.md")))
            .results()
            .map(row -> new Row(
                    Integer.parseInt(row.group(1)),
                    Integer.parseInt(row.group(row.group(2) == null ? 1 : 2)),
                    NAME.matcher(row.group(3))
                            .results()
                            .map(name -> name.group(1))
                            .toList(),
                    row.group(4)))
            .toList();

    @Test
    void everyRequirementHasOneRowWithATestOrALinkToTheReason() {
        assertThat(rows.stream().flatMapToInt(row -> IntStream.rangeClosed(row.first(), row.last())))
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, REQUIREMENTS).boxed().toList());
        assertThat(rows).allMatch(row -> !row.tests().isEmpty() || row.limits().contains("]("));
    }

    @Test
    void theNamedTestsExist() {
        Map<String, List<Path>> sources =
                checkout.files(name -> name.contains("/src/test/java/") || name.startsWith(CLIENTS)).stream()
                        .collect(
                                Collectors.groupingBy(file -> file.getFileName().toString()));
        assertThat(rows.stream().flatMap(row -> row.tests().stream()).filter(name -> !exists(name, sources)))
                .as("tests that integration-tests/requirements.md names and the sources lack")
                .isEmpty();
    }

    private static boolean exists(String name, Map<String, List<Path>> sources) {
        if (name.endsWith("_job")) {
            return contains(sources, "run", "\n" + name + "()");
        }
        String owner = name.replaceFirst("\\..*", "");
        String member = name.substring(name.indexOf('.') + 1);
        if (owner.matches("\\w+(IT|Test|Sim)")) {
            return contains(sources, owner + ".java", name.equals(owner) ? "class " + owner : "void " + member + "(");
        }
        return contains(sources, owner.toLowerCase(Locale.ROOT) + ".py", "def " + member + "(self):");
    }

    private static boolean contains(Map<String, List<Path>> sources, String fileName, String text) {
        return sources.getOrDefault(fileName, List.of()).stream()
                .anyMatch(file -> Checkout.read(file).contains(text));
    }
}

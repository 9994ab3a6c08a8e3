package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the commands, options, settings, routes, metrics and exit codes of this program with the list of the previous release in {@code deploy/surface}.
 * With {@code -Dcoffer.surface=write} it first records the list of this release.
 */
final class ReleasedSurfaceTest {
    private static final Path LISTS = Sources.root().resolve("deploy/surface");
    private static final String SEPARATOR = " = ";
    private static final String GONE = "gone";

    @Test
    void everythingThatAReleaseOfferedIsKept(@TempDir Path directory) throws Exception {
        Map<String, String> now = Surface.ofThisProgram(directory);
        List<String> releases = releases();
        if ("write".equals(System.getProperty("coffer.surface"))) {
            Files.write(
                    listOf(releases.getFirst()),
                    now.entrySet().stream()
                            .map(point -> point.getKey() + SEPARATOR + point.getValue())
                            .toList());
        }
        Map<String, String> decided = read(LISTS.resolve("changes.txt"));
        Map<String, String> unused = new TreeMap<>(decided);
        List<String> broken = new ArrayList<>();
        for (String release : releases.subList(0, 2)) {
            // Only the release in progress may lack its list.
            if (!release.equals(releases.getFirst()) || Files.exists(listOf(release))) {
                Map<String, String> offered = read(listOf(release));
                assertThat(offered).as(release).hasSizeGreaterThan(500);
                differences(offered, now).forEach((name, value) -> {
                    if (value.equals(decided.get(name))) {
                        unused.remove(name);
                    } else {
                        broken.add(name + SEPARATOR + value + "   (" + release + ": " + offered.get(name) + ")");
                    }
                });
            }
        }
        assertThat(broken)
                .as("changes to a release: undo them, or list them in CHANGELOG.md and deploy/surface/changes.txt")
                .isEmpty();
        assertThat(unused).as("lines of changes.txt that describe no change").isEmpty();
    }

    @Test
    void onlyAdditionsAndFewerRequirementsAreNoDifference() {
        Map<String, String> offered =
                Map.of("dropped", "flag", "retyped", "integer", "stricter", "needs: a", "laxer", "needs: a b");
        Map<String, String> now =
                Map.of("added", "flag", "retyped", "string", "stricter", "needs: a b", "laxer", "needs: b");
        assertThat(differences(offered, now))
                .isEqualTo(Map.of("dropped", GONE, "retyped", "string", "stricter", "needs: a b"));
    }

    @Test
    void theBuildHasTheVersionOfTheNewestSectionOfTheChangelog() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml")))
                .contains("<version>" + releases().getFirst() + "</version>");
    }

    /** Returns the present value of each offered point that is not kept. */
    private static Map<String, String> differences(Map<String, String> offered, Map<String, String> now) {
        Map<String, String> differences = new TreeMap<>();
        offered.forEach((name, before) -> {
            String after = now.getOrDefault(name, GONE);
            boolean kept = before.startsWith(Surface.NEEDS)
                    ? Set.of(before.split(" ")).containsAll(List.of(after.split(" ")))
                    : before.equals(after);
            if (!kept) {
                differences.put(name, after);
            }
        });
        return differences;
    }

    /** Newest first. */
    private static List<String> releases() throws IOException {
        return Pattern.compile("(?m)^## (\\S+)$")
                .matcher(Files.readString(Sources.root().resolve("CHANGELOG.md")))
                .results()
                .map(heading -> heading.group(1))
                .toList();
    }

    private static Path listOf(String release) {
        return LISTS.resolve(release + ".txt");
    }

    private static Map<String, String> read(Path list) throws IOException {
        Map<String, String> points = new TreeMap<>();
        for (String line : Files.readAllLines(list)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] nameAndValue = line.split(SEPARATOR, 2);
                points.put(nameAndValue[0], nameAndValue[1]);
            }
        }
        return points;
    }
}

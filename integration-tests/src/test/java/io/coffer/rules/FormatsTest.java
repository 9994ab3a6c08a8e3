package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.value.NamedValue;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every stored format has a page in {@code docs/internals/formats}, and a test that holds its bytes. */
final class FormatsTest {
    private static final String PAGES = "docs/internals/formats/";
    private static final String CONTENTS = PAGES + "README.md";
    private static final Pattern PAGE = Pattern.compile("(?m)^\\| \\[[^]]*]\\(([^)]+)\\) \\|.*`\\w+FormatTest`.* \\|$");
    private static final Pattern TEST = Pattern.compile("`(\\w+FormatTest)`");

    /** Classes that store nothing that another start would have to read, with the reason. */
    private static final Map<String, String> WITHOUT_FORMAT = Map.of(
            "NamedValue", "stores the values of its users, which are checked in its place",
            "Destruction", "replaces the files of its users, which are checked in its place",
            "WatchedFileSystem", "passes the calls of its users on",
            "SnapshotTable", "is for simulated disks",
            "DirectoryTarget", "stores what it is given, as backup.md describes it",
            "ScrapeConfigCommand", "writes files for Prometheus and Grafana",
            "Rehearsal", "is a part of the build",
            "StackMaps", "is a part of the build");

    private final Checkout checkout = Checkout.here();
    private final String contents = Checkout.read(checkout.root.resolve(CONTENTS));

    @Test
    void everyPageIsInTheTableWithTheTestThatHoldsItsBytes() {
        Set<String> listed =
                PAGE.matcher(contents).results().map(row -> row.group(1)).collect(Collectors.toSet());
        Set<String> missing = checkout.files(name -> name.startsWith(PAGES) && name.endsWith(".md")).stream()
                .map(page -> page.getFileName().toString())
                .filter(page -> !page.equals("README.md") && !listed.contains(page))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(missing)
                .as("pages without a row in %s that names a test of their golden bytes", CONTENTS)
                .isEmpty();
    }

    @Test
    void theTableNamesAllTestsOfFormatsAndNoOthers() {
        Set<String> named = TEST.matcher(contents.substring(0, contents.indexOf("\n## ")))
                .results()
                .map(test -> test.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> existing = checkout.files(name -> name.endsWith("FormatTest.java")).stream()
                .map(FormatsTest::className)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(named).as("tests of golden bytes in %s", CONTENTS).isEqualTo(existing);
    }

    private static String className(Path source) {
        return source.getFileName().toString().replace(".java", "");
    }

    @Test
    void whoeverStoresAFileOrANamedValueIsNamedOnAPage() {
        String pages = checkout.files(name -> name.startsWith(PAGES)).stream()
                .map(Checkout::read)
                .collect(Collectors.joining("\n"));
        Set<String> storing = new HashSet<>();
        Set<String> ours =
                checkout.mainSources().stream().map(FormatsTest::className).collect(Collectors.toSet());
        for (JavaClass user : ArchitectureTest.COFFER) {
            Stream.concat(user.getMethodCallsFromSelf().stream(), user.getConstructorCallsFromSelf().stream())
                    .filter(FormatsTest::stores)
                    .forEach(call -> storing.add(outermost(user)));
        }
        assertThat(storing).hasSizeGreaterThan(10).containsAll(WITHOUT_FORMAT.keySet());
        assertThat(storing.stream()
                        .filter(ours::contains)
                        .filter(name -> !WITHOUT_FORMAT.containsKey(name))
                        .filter(name -> !Pattern.compile("\\b" + name + "\\b")
                                .matcher(pages)
                                .find()))
                .as(
                        "classes that store something and are on no page in %s: describe what they store, and hold it by golden bytes",
                        PAGES)
                .isEmpty();
    }

    @Test
    void thePageOfNamedValuesListsAllNamesAndNoOthers() {
        Pattern name = Pattern.compile("`([a-z-]+/?)[^`]*`");
        assertThat(Checkout.read(checkout.root.resolve(PAGES).resolve("documents.md"))
                        .lines()
                        .filter(line -> line.startsWith("| `"))
                        .flatMap(row -> name.matcher(row.substring(0, row.indexOf('|', 1)))
                                .results())
                        .map(found -> found.group(1)))
                .containsExactlyInAnyOrderElementsOf(ValueNames.all());
    }

    private static boolean stores(JavaCall<?> call) {
        return call.getTargetOwner().isEquivalentTo(FileSystem.class)
                        && Set.of("replace", "replaceSecret").contains(call.getName())
                || call.getTargetOwner().isEquivalentTo(ClusterCommand.SetDocument.class)
                        && call.getName().equals("<init>")
                || call.getTargetOwner().isEquivalentTo(NamedValue.class)
                        && Set.of("update", "rewrite", "replace").contains(call.getName());
    }

    private static String outermost(JavaClass inner) {
        return inner.getEnclosingClass().map(FormatsTest::outermost).orElse(inner.getSimpleName());
    }
}

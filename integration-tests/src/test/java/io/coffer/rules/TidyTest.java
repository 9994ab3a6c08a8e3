package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The house rules for files that no linter checks. */
final class TidyTest {
    private static final int LONGEST_FILE_LINES = 600;

    /** Files that may be longer, with the reason. An entry that is no longer needed fails the test too. */
    private static final Map<String, String> LONG_FILES = Map.of();

    /** Written in two halves, so that this file doesn't hold what it looks for. */
    private static final Pattern LATER = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b");

    /** Private words and undefined requirement numbers. The glossary has the standard terms. */
    private static final Pattern PRIVATE_WORD = Pattern.compile(
            "(?i)\\b(anew|nobody|bears?|borne|mend(?:s|ed)?|(?:makes?|made) good|in force|for good|stores? of one process|S-\\d{3})\\b");

    /** A comment, a sentence in one, or the text of a Javadoc tag that begins with a clause in place of a noun. */
    private static final Pattern OBSCURE_BEGINNING = Pattern.compile(
            "(?:^\\s*\\*|/\\*\\*?|//|^\\s*#) +(?:<p>|<li>|.*\\. )?(?:What|Of|Who) |@(?:param \\S+|return) (?:what|of|who) ");

    /** Quoted commands, settings and messages, which keep their released spelling. */
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|`[^`\\n]*`");

    /** A page of the manual, with an optional heading, in a message, comment or script. */
    private static final Pattern NAMED_PAGE = Pattern.compile("\\bdocs/[\\w/-]+\\.md(#[\\w-]+)?");

    private static final Pattern LINK = Pattern.compile("\\[[^\\]]*\\]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern FENCED = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern OPERATION =
            Pattern.compile("\\bclass (\\w+)[^{]*\\bimplements\\b[^{]*\\bOperation\\b");

    /** A row of the table of configurations. */
    private static final Pattern ROW = Pattern.compile("\\.(?:get|put|delete)\\(\\s*\"([A-Z]\\w+)\"");

    private static final Pattern CONSTANT = Pattern.compile("\\b[A-Z][A-Z0-9_]*\\b");
    private static final Pattern ENUM_CONSTANT = Pattern.compile("(?m)^ {4}([A-Z][A-Z0-9_]*)\\(");

    /** A class in a page of the documentation, alone or with one of its members. */
    private static final Pattern CLASS_AND_MEMBER = Pattern.compile("`([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?`");

    private static final Pattern OWN_PROCESSES =
            Pattern.compile("(?m)^@(OwnStore|OwnCluster|Isolated)\\b|StoreProcess\\.(start|launch)");
    private static final Pattern GROUP = Pattern.compile("(?m)^@[\\w.]*Tag\\(Suite\\.(?!QUICK|CI)");

    private static final String OPERATIONS = "/src/main/java/io/coffer/gateway/api/s3/operation/";

    /** The only sources outside our packages: see {@code docs/internals/ratis.md}. */
    private static final String REPLACED_LIBRARY_CLASSES = "/java/org/apache/ratis/";

    private final Checkout checkout = Checkout.here();

    @Test
    void aFileIsNotLongerThanAReaderCanHold() {
        Map<String, Long> tooLong = new TreeMap<>();
        for (Path source : checkout.files(name -> name.endsWith(".java") || name.endsWith(".proto"))) {
            long lines = Checkout.read(source).lines().count();
            if (lines > LONGEST_FILE_LINES) {
                tooLong.put(checkout.name(source), lines);
            }
        }
        assertThat(tooLong.keySet())
                .as(
                        "files over %d lines: %s; split them, or give the reason in LONG_FILES",
                        LONGEST_FILE_LINES, tooLong)
                .isEqualTo(LONG_FILES.keySet());
    }

    @Test
    void everyPackageSaysItsJob() {
        assertThat(checkout.files(name -> name.contains(REPLACED_LIBRARY_CLASSES) && name.contains("/main/")))
                .hasSize(5);
        PackageTable table = PackageTable.of(checkout);
        assertThat(checkout.mainSources().stream()
                        .filter(source -> !checkout.name(source).contains(REPLACED_LIBRARY_CLASSES))
                        .map(source -> checkout.name(source.getParent())
                                .replaceFirst(".*/io/coffer/", "")
                                .replace('/', '.'))
                        .distinct())
                .as("packages, each of which needs a package-info.java with a sentence and @NullMarked")
                .containsExactlyInAnyOrderElementsOf(table.rows().keySet());
    }

    @Test
    void nothingIsLeftForLater() {
        Predicate<String> files = name -> name.matches(".*\\.(java|proto|xml|sh|yaml|yml|md|options)")
                || name.equals("coffer")
                || name.startsWith(".ci/");
        assertThat(linesWith(LATER, files)).isEmpty();
    }

    @Test
    void commentsNameTheirSubject() {
        assertThat(linesWith(OBSCURE_BEGINNING, name -> name.matches(".*\\.(java|proto|tsx?|py|options)")))
                .as("comments that begin with \"What\", \"Of\" or \"Who\": begin with a noun or a verb")
                .isEmpty();
    }

    private List<String> linesWith(Pattern pattern, Predicate<String> fileNames) {
        List<String> found = new ArrayList<>();
        for (Path file : checkout.files(fileNames)) {
            int line = 0;
            for (String text : Checkout.read(file).lines().toList()) {
                line++;
                if (pattern.matcher(text).find()) {
                    found.add(checkout.name(file) + ":" + line + ": " + text.strip());
                }
            }
        }
        return found;
    }

    @Test
    void linksInTheDocumentationLead() {
        List<String> dead = new ArrayList<>();
        for (Path page : checkout.files(name -> name.matches("[^/]+\\.md|docs/.*\\.md"))) {
            Matcher link = LINK.matcher(FENCED.matcher(Checkout.read(page)).replaceAll(""));
            while (link.find()) {
                String target = link.group(1);
                if (!target.matches("[a-z]+:.*") && !leads(page, target)) {
                    dead.add(checkout.name(page) + " -> " + target);
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void thePagesThatTheSourcesNameExist() {
        List<String> dead = new ArrayList<>();
        for (Path file : checkout.files(name -> name.matches(".*\\.(java|proto|xml|py|yaml|service|options)")
                || name.endsWith("/run")
                || name.startsWith(".ci/"))) {
            // The archived configurations name the pages of their own release.
            if (checkout.name(file).startsWith("integration-tests/src/test/stores/")) {
                continue;
            }
            NAMED_PAGE
                    .matcher(Checkout.read(file))
                    .results()
                    .map(MatchResult::group)
                    .filter(target -> !leads(checkout.root.resolve("README.md"), target))
                    .forEach(target -> dead.add(checkout.name(file) + " -> " + target));
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void theManualUsesStandardTerms() {
        List<String> found = new ArrayList<>();
        for (Path page : checkout.files(name -> name.endsWith(".md"))) {
            PRIVATE_WORD
                    .matcher(CODE.matcher(Checkout.read(page)).replaceAll("").replaceAll("\\s+", " "))
                    .results()
                    .forEach(word -> found.add(checkout.name(page) + ": " + word.group()));
        }
        assertThat(found)
                .as("private words: use the terms of docs/concepts/glossary.md, or quote a released spelling as code")
                .isEmpty();
    }

    private static boolean leads(Path page, String target) {
        int hash = target.indexOf('#');
        String file = hash < 0 ? target : target.substring(0, hash);
        Path destination = file.isEmpty() ? page : page.resolveSibling(file);
        if (!Files.exists(destination)) {
            return false;
        }
        return hash < 0
                || HEADING.matcher(Checkout.read(destination))
                        .results()
                        .anyMatch(heading -> anchor(heading.group(1)).equals(target.substring(hash + 1)));
    }

    /** The anchor that GitHub and most others make of a heading. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .strip()
                .replace(' ', '-');
    }

    @Test
    void thePageAboutRatisNamesEachClassThatChangesIt() {
        List<String> classes =
                checkout
                        .files(name -> name.matches("metaserver/src/main/java/.*/ratis/(.*/)?[A-Z]\\w+\\.java"))
                        .stream()
                        .map(file -> "`" + file.getFileName().toString().replace(".java", "`"))
                        .toList();
        String page = Checkout.read(checkout.root.resolve("docs/internals/ratis.md"));
        assertThat(classes)
                .isNotEmpty()
                .filteredOn(name -> !page.contains(name))
                .as("classes that docs/internals/ratis.md lacks")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/internals/extending.md", "docs/internals/ratis.md"})
    void theClassesAndMembersThatAGuideNamesExist(String page) {
        Map<String, List<Path>> sources = checkout.files(name -> name.endsWith(".java")).stream()
                .collect(Collectors.groupingBy(file -> file.getFileName().toString()));
        List<MatchResult> named = CLASS_AND_MEMBER
                .matcher(Checkout.read(checkout.root.resolve(page)))
                .results()
                .toList();
        assertThat(named).hasSizeGreaterThan(20);
        List<String> missing = new ArrayList<>();
        for (MatchResult name : named) {
            Pattern word = Pattern.compile("\\b" + (name.group(2) == null ? name.group(1) : name.group(2)) + "\\b");
            if (sources.getOrDefault(name.group(1) + ".java", List.of()).stream()
                    .map(Checkout::read)
                    .noneMatch(word.asPredicate())) {
                missing.add(name.group());
            }
        }
        assertThat(missing).as("names in %s that the sources don't have", page).isEmpty();
    }

    @Test
    void everyOperationHasAnIntegrationTest() {
        Set<String> tests =
                checkout.files(name -> name.startsWith("integration-tests/") && name.endsWith("IT.java")).stream()
                        .map(file -> file.getFileName().toString())
                        .collect(Collectors.toSet());
        List<String> untested = new ArrayList<>();
        for (Path source : checkout.files(name -> name.contains(OPERATIONS) && name.endsWith(".java"))) {
            String code = Checkout.read(source);
            Stream.concat(
                            OPERATION.matcher(code).results().limit(1),
                            ROW.matcher(code).results())
                    .map(operation -> operation.group(1))
                    .filter(name -> !tests.contains(name + "IT.java"))
                    .forEach(untested::add);
        }
        assertThat(untested).as("operations without an <Operation>IT").isEmpty();
    }

    /** A run without such a class stays short, and each of them has a command that runs it. */
    @Test
    void everyTestWithItsOwnProcessesIsInASlowGroup() {
        assertThat(checkout.files(name -> name.endsWith("IT.java")))
                .filteredOn(test -> OWN_PROCESSES.matcher(Checkout.read(test)).find())
                .isNotEmpty()
                .filteredOn(test -> !GROUP.matcher(Checkout.read(test)).find())
                .as("tests that start a store or a cluster and have no tag of a group of Suite")
                .isEmpty();
    }

    @Test
    void everyS3ErrorIsAnsweredSomewhere() {
        Path catalogue =
                checkout.root.resolve("gateway/core/src/main/java/io/coffer/gateway/core/error/RequestError.java");
        String code = checkout.mainSources().stream()
                .filter(source -> !source.equals(catalogue))
                .map(Checkout::read)
                .collect(Collectors.joining("\n"));
        List<String> constants = ENUM_CONSTANT
                .matcher(Checkout.read(catalogue))
                .results()
                .map(constant -> constant.group(1))
                .toList();
        assertThat(constants).hasSizeGreaterThan(20);
        Set<String> words =
                CONSTANT.matcher(code).results().map(MatchResult::group).collect(Collectors.toSet());
        assertThat(constants.stream().filter(constant -> !words.contains(constant)))
                .as("S3 errors that nothing answers")
                .isEmpty();
    }
}

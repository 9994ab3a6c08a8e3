package io.coffer.gateway.api.admin.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.http.Headers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds the phrases against the sources that word alarms. {@link Translations} checks the alarms that other tests raise. */
final class PhrasebookTest {
    private static final Pattern WORDS_ALARMS = Pattern.compile(
            "health/(\\w+Alarms|HardwareFaults|Folding|Verdict|DiskStates)\\.java"
                    + "|/(Obstacles|DrainForecast|FailureDomains|Overflow|BackupHealth|SmartVerdict|WorkStop|Authors|Act)\\.java");

    private static final Pattern LITERAL = Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*|\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** Values, commands and punctuation separate the parts of a literal. */
    private static final Pattern GAP =
            Pattern.compile("'(coffer|admin|journalctl|umount) [^']*'?|%(\\d\\$)?[sd%]s?|[.:;,](?=[ %]|$)|[()]|^'|\\d");

    /** The summary, parts of commands, and states of drives that raise no alarm. */
    private static final Set<String> IN_NO_ALARM = Set.of(
            "nothing has failed",
            "all is well",
            "other alarm",
            "replication status",
            "event backlog",
            "adopt status",
            "inventory list",
            "pair status",
            "device is in",
            "it is asleep",
            "and is not woken",
            "it reports no smart data");

    @Test
    void everyWordingOfAnAlarmHasAPhrase() throws IOException {
        List<String> parts = new ArrayList<>();
        for (String module : List.of(
                "common/model",
                "common/backup",
                "gateway/core",
                "gateway/store",
                "gateway/features",
                "gateway/admin",
                "deploy/processes")) {
            try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
                for (Path file : files.filter(
                                one -> WORDS_ALARMS.matcher(one.toString()).find())
                        .toList()) {
                    LITERAL.matcher(Files.readString(file))
                            .results()
                            .flatMap(match -> Stream.ofNullable(match.group(1)))
                            .flatMap(GAP::splitAsStream)
                            .map(part -> part.strip().toLowerCase(Locale.ROOT))
                            .filter(part -> part.matches(".*[a-z] [a-z].*"))
                            .forEach(parts::add);
                }
            }
        }
        assertThat(parts).hasSizeGreaterThan(300);
        // A negated noun, such as "no coded volume", is split between two phrases.
        assertThat(parts.stream().filter(part -> !Translations.ENGLISH.contains(part.replaceFirst("^no ", ""))))
                .as("The wordings without a phrase in resources/phrases")
                .hasSameElementsAs(IN_NO_ALARM);
    }

    @ParameterizedTest
    @EnumSource(names = "ENGLISH", mode = EnumSource.Mode.EXCLUDE)
    void everyPhraseIsTranslatedWithAllItsValuesAndNoEarlierOneHidesIt(Language language) {
        Phrasebook.SECTIONS.forEach((section, phrases) -> phrases.forEach(phrase -> {
            assertThat(phrase.translations).as(phrase.english).containsKey(language.tag);
            String english = Translations.choose(phrase, "$1");
            String expected = phrase.translations.getOrDefault(language.tag, "");
            for (int number = 1; number <= phrase.placeholders.size(); number++) {
                String placeholder = phrase.placeholders.get(number - 1);
                assertThat(placeholder)
                        .matches(name -> Phrase.VERBATIM.containsKey(name) != Phrasebook.SECTIONS.containsKey(name));
                assertThat(expected).contains("{" + number + "}");
                english = english.replaceFirst("\\{\\w+}", sample(placeholder, number));
                expected = expected.replace("{" + number + "}", sample(placeholder, number));
            }
            assertThat(Phrasebook.translate(section, english, language.tag)).isEqualTo(expected);
        }));
    }

    private static String sample(String placeholder, int number) {
        return switch (placeholder) {
            case "number" -> "1" + number;
            case "command" -> "'coffer " + number + "'";
            case "time" -> "2026-01-31 07:4" + number + " UTC";
            default -> "x" + number;
        };
    }

    @Test
    void aSentenceOfAnotherReleaseStaysEnglishBetweenTranslatedOnes() {
        assertThat(Language.GERMAN.sentences(
                        "The work for the bucket logs waits. Its rule is old; store it again. Resume the job."))
                .isEqualTo(
                        "Die Arbeit für den Bucket logs wartet. Its rule is old; store it again. Setzen Sie den Job fort.");
    }

    @Test
    void namesAndQuotedErrorsAreCopied() {
        assertThat(Language.GERMAN.subject("disk")).isEqualTo("disk");
        assertThat(Language.GERMAN.subject("bucket events")).isEqualTo("Bucket events");
        assertThat(Language.GERMAN.sentences(
                        "The disk h:/$1\\{2} failed at 2026-01-31 07:45 UTC (write failed: No disk. Sorry)."))
                .isEqualTo(
                        "Die Platte h:/$1\\{2} ist am 2026-01-31 07:45 UTC ausgefallen (Schreiben fehlgeschlagen: No disk. Sorry).");
        String nested = "a; ".repeat(499);
        assertThat(Language.KOREAN.sentences(nested)).isEqualTo(nested);
    }

    @Test
    void onlyTheOwnHeaderChoosesALanguage() {
        assertThat(Language.of(Headers.of("x-coffer-language", "ko"))).isEqualTo(Language.KOREAN);
        assertThat(Language.of(Headers.of("x-coffer-language", "fr"))).isEqualTo(Language.ENGLISH);
        assertThat(Language.of(Headers.of("Accept-Language", "de"))).isEqualTo(Language.ENGLISH);
    }
}

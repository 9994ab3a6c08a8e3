package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The house rules for the size and the index of the manual. */
final class ManualTest {
    private static final int MAX_WORDS = 80_000;
    private static final Pattern DESCRIBED_PAGE = Pattern.compile("(?m)^- \\[.+?]\\((.+?)\\): .+\\.$");

    private final Checkout checkout = Checkout.here();

    /** The menu of the manual's site is made from the index. */
    @Test
    void theIndexDescribesEveryPage() {
        List<String> described = DESCRIBED_PAGE
                .matcher(Checkout.read(checkout.root.resolve("docs/README.md")))
                .results()
                .map(entry -> "docs/" + entry.group(1))
                .toList();
        assertThat(checkout.files(name -> name.matches("docs/[^/]+/[^/]+\\.md")))
                .isNotEmpty()
                .map(checkout::name)
                .isSubsetOf(described);
    }

    @Test
    void theGuidesStayShort() {
        assertThat(checkout.files(name -> name.matches("README\\.md|docs/(?!reference/|internals/).*\\.md")).stream()
                        .mapToInt(page -> Checkout.read(page).split("\\s+").length)
                        .sum())
                .as("the words outside the reference and the internals: move rare cases to the reference")
                .isBetween(1, MAX_WORDS);
    }
}

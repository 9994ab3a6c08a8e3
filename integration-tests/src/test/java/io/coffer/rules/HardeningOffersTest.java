package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The console has an offer for every item of the hardening list. */
public final class HardeningOffersTest {
    private static final Path CHECKS =
            Checkout.directory().resolve("gateway/features/src/main/java/io/coffer/gateway/feature/hardening");

    /** The ids of all items that the server may list. */
    public static List<String> ids() throws IOException {
        List<String> ids = new ArrayList<>();
        try (Stream<Path> files = Files.list(CHECKS)) {
            for (Path file : files.toList()) {
                ids.addAll(find("(?:new Item\\(\\s*|String ID = )\"([\\w-]+)\"", file));
            }
        }
        return ids;
    }

    @Test
    void everyItemHasAnOffer() throws IOException {
        Path offers = Checkout.directory().resolve("gateway/console/src/security/offers.ts");
        assertThat(find("(?m)^  \"?([\\w-]+)\"?: \\{", offers)).containsExactlyInAnyOrderElementsOf(ids());
    }

    private static List<String> find(String expression, Path file) throws IOException {
        return Pattern.compile(expression)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

package io.coffer.common.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of the manual that a test renders from the code. {@code -Dcoffer.docs=write} rewrites it. */
public final class GeneratedPage {
    private GeneratedPage() {}

    /** @param name below {@code docs} */
    public static void assertCurrent(String name, String rendered) throws IOException {
        Path page = Sources.root().resolve("docs").resolve(name);
        if ("write".equals(System.getProperty("coffer.docs"))) {
            Files.writeString(page, rendered);
        }
        assertThat(Files.readString(page))
                .as("stale: run this test with -Dcoffer.docs=write")
                .isEqualTo(rendered);
    }
}

package io.coffer.common.io;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DirectoryNamesTest {
    private static final String OFFICE = "/srv/Büro";

    @Test
    void aNameThatTheLocaleCannotEncodeIsRefused() {
        assertThatThrownBy(() -> DirectoryNames.choose(OFFICE, US_ASCII, path -> true))
                .hasMessageContaining("US-ASCII")
                .hasMessageContaining("LC_ALL");
        assertThatThrownBy(() -> DirectoryNames.canonical("/srv/\uD800")).hasMessageContaining("LC_ALL");
    }

    @Test
    void anArgumentThatTheLocaleCouldNotDecodeIsRefused() {
        assertThatThrownBy(() -> DirectoryNames.choose("/srv/B\uFFFDro", UTF_8, path -> false))
                .hasMessageContaining("LC_ALL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/srv/B?ro", "/srv/B??ro"})
    void theDirectoryOfAnEarlierStartWithoutALocaleStaysInUse(String former) throws IOException {
        assertThat(DirectoryNames.choose(OFFICE, UTF_8, former::equals)).isEqualTo(former);
        assertThat(DirectoryNames.choose(OFFICE, UTF_8, Set.of(former, OFFICE)::contains))
                .isEqualTo(OFFICE);
    }

    @Test
    void aNewDirectoryKeepsItsName() throws IOException {
        assertThat(DirectoryNames.choose(OFFICE, UTF_8, path -> false)).isEqualTo(OFFICE);
    }
}

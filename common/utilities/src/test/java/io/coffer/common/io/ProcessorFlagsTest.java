package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProcessorFlagsTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void onlyWholeNamesCount() {
        assertThat(ProcessorFlags.has("sse2")).isTrue();
        assertThat(ProcessorFlags.has("se2")).isFalse();
    }
}

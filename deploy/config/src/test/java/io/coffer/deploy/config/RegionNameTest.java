package io.coffer.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegionNameTest {
    @ParameterizedTest
    @ValueSource(strings = {"us-east-1", "garage", "Zurich-1", "7"})
    void namesAreTaken(String name) {
        assertThat(RegionName.isValid(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Zurich_1", "-a", "a-", "a b", "Zürich", "a/b", "a:b"})
    void whatSdksRefuseIsRefusedInOneLine(String name) {
        assertThatThrownBy(() -> RegionName.require(name))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("'" + name + "'")
                .hasMessageContaining("eu-central-1");
    }
}

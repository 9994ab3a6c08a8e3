package io.coffer.gateway.core.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

final class JsonReaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":{\"b\":1,\"b\":2}}", "{} {}", "{a:1}", "[[[[[[[[[[[]]]]]]]]]]]"})
    void everyEntryPointRefusesTheSameDocuments(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> JsonReader.read(text)).isInstanceOf(JsonException.class);
        assertThatThrownBy(() -> JsonReader.tree(text)).isInstanceOf(JsonException.class);
        assertThatThrownBy(() -> JsonReader.tree(bytes)).isInstanceOf(JsonException.class);
        assertThatThrownBy(() -> JsonReader.value(bytes, Object.class)).isInstanceOf(JsonException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "-0", "1.50", "1e3", "1E+3", "123456789012345678901234567890", "1e99999999999"})
    void aNumberKeepsItsSpelling(String number) throws JsonException {
        JsonNode read = JsonReader.read("{\"a\":" + number + ",\"b\":[" + number + "]}");
        assertThat(List.of(read.get("a"), read.at("/b/0")))
                .allMatch(JsonNode::isNumber)
                .extracting(JsonNode::asString)
                .containsOnly(number);
    }

    @Test
    void aRepeatedNameIsReported() {
        assertThatThrownBy(() -> JsonReader.read("{\"a\":[{\"b\":1,\"c\":2,\"\\u0062\":{}}]}"))
                .isInstanceOfSatisfying(
                        JsonException.class, e -> assertThat(e.duplicate()).isEqualTo("b"));
    }
}

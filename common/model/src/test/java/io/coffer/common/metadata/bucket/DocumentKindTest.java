package io.coffer.common.metadata.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class DocumentKindTest {
    @ParameterizedTest
    @EnumSource
    void everyKindHasAConstantInTheMessages(DocumentKind kind) {
        assertThat(DocumentKind.fromMessage(kind.toMessage())).isEqualTo(kind);
    }
}

package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.GroupId;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetadataMarkFormatTest {
    private static final String TEXT = "coffer-metadata: 1\n0: 17\n1: 123456789012\n";
    private static final MetadataMark MARK =
            new MetadataMark(Map.of(GroupId.SYSTEM, 17L, new GroupId(1), 123_456_789_012L));

    @Test
    void itsTextIsFixed() throws Exception {
        assertThat(MARK.encode()).isEqualTo(TEXT);
        assertThat(MetadataMark.decode(TEXT)).isEqualTo(MARK);
    }

    @Test
    void anythingElseIsRefused() {
        for (String text : new String[] {"", "coffer-metadata: 2\n", TEXT + "1: ", TEXT + "x: 1\n"}) {
            assertThatThrownBy(() -> MetadataMark.decode(text)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void itIsAheadWhenAnyGroupLacksAnEntry() {
        assertThat(MARK.isAheadOf(MARK.entries())).isFalse();
        assertThat(MARK.isAheadOf(Map.of(GroupId.SYSTEM, 18L, new GroupId(1), 123_456_789_013L)))
                .isFalse();
        assertThat(MARK.isAheadOf(Map.of(GroupId.SYSTEM, 16L, new GroupId(1), 123_456_789_013L)))
                .isTrue();
        assertThat(MARK.isAheadOf(Map.of(GroupId.SYSTEM, 17L))).isTrue();
    }
}

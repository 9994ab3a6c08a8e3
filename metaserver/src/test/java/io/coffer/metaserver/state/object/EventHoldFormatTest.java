package io.coffer.metaserver.state.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.proto.metadata.ValueMessages;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The golden bytes of the event holds in {@code docs/internals/formats/metadata-rows.md}. */
class EventHoldFormatTest {
    private static final HexFormat HEX = HexFormat.of();

    private static void assertStoredAs(EventHold hold, String golden) throws Exception {
        VersionLock lock = VersionLock.NONE.withRetention(RetentionMode.COMPLIANCE, 5, hold);
        assertThat(HEX.formatHex(lock.toMessage().toByteArray())).isEqualTo(golden);
        assertThat(VersionLock.fromMessage(ValueMessages.VersionLock.parseFrom(HEX.parseHex(golden))))
                .isEqualTo(lock);
        assertThat(InUseFrom.of(lock.toMessage())).isEqualTo(KnownVersions.RELEASE_0_4);
    }

    @Test
    void theHoldOfAVersion() throws Exception {
        assertStoredAs(EventHold.on(new HoldDuration(30, 0)), "080110052a040a02081e");
        assertStoredAs(new EventHold(new HoldDuration(0, 7), 9), "080110052a0d0a021007110900000000000000");
        assertStoredAs(EventHold.OFF, "080110052a00");
    }

    @Test
    void theDefaultOfABucket() throws Exception {
        String golden = "08011206080122021007";
        ObjectLock lock = new ObjectLock(
                true, new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 0, 0, new HoldDuration(0, 7)));
        assertThat(HEX.formatHex(lock.toMessage().toByteArray())).isEqualTo(golden);
        assertThat(ObjectLock.fromMessage(ValueMessages.ObjectLock.parseFrom(HEX.parseHex(golden))))
                .isEqualTo(lock);
    }
}

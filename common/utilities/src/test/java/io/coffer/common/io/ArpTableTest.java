package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ArpTableTest {
    @Test
    void onlyAnAddressThatHasAnsweredIsKnown() {
        ArpTable table = new ArpTable("""
                IP address       HW type     Flags       HW address            Mask     Device
                192.0.2.10       0x1         0x2         52:54:00:00:00:01     *        eth0
                192.0.2.20       0x1         0x0         52:54:00:00:00:02     *        eth0
                192.0.2.30       0x1         0x6         52:54:00:00:00:03     *        eth0
                """);

        assertThat(Stream.of("192.0.2.1", "192.0.2.10", "192.0.2.20", "192.0.2.30")
                        .filter(table::knows))
                .containsExactly("192.0.2.10", "192.0.2.30");
    }
}

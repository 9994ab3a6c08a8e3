package io.coffer.common.metadata.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class PlaintextTracesFormatTest {
    private static final String GOLDEN = """
            coffer-plaintext-traces: 1
            stage: ORPHANS
            begun: 1000
            walked: 2000
            gone: 0
            purged: 00000000-0000-0000-0000-000000000001 00000000-0000-0000-0000-000000000002
            """;

    @Test
    void itHasItsGoldenBytes() {
        PlaintextTraces traces = new PlaintextTraces(
                PlaintextTraces.Stage.ORPHANS,
                1000,
                2000,
                0,
                Set.of(new NodeId(new UUID(0, 2)), new NodeId(new UUID(0, 1))));
        assertThat(StandardCharsets.US_ASCII.decode(traces.encode()).toString()).isEqualTo(GOLDEN);
        assertThat(decode(GOLDEN)).isEqualTo(traces);
        PlaintextTraces gone = new PlaintextTraces(PlaintextTraces.Stage.GONE, 1, 2, 3, Set.of());
        assertThat(PlaintextTraces.decode(gone.encode())).isEqualTo(gone);
    }

    @Test
    void anUnknownFormProvesNothing() {
        assertThat(decode(GOLDEN.replace("traces: 1", "traces: 2"))).isEqualTo(PlaintextTraces.NONE);
        assertThat(decode(GOLDEN.replace("ORPHANS", "LATER"))).isEqualTo(PlaintextTraces.NONE);
    }

    private static PlaintextTraces decode(String text) {
        return PlaintextTraces.decode(StandardCharsets.US_ASCII.encode(text));
    }
}

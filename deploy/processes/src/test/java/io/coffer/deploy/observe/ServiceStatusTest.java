package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServiceStatusTest {
    private static final String EXTENSION = "EXTEND_TIMEOUT_USEC=90000000\nSTATUS=starting";

    private final List<String> sent = new ArrayList<>();
    private long nanos;
    private final ServiceStatus status = new ServiceStatus(sent::add, () -> nanos);

    @Test
    void aLongRecoveryExtendsTheTimeLimitUntilTheServerIsReady() {
        assertThat(status.reportStart()).isTrue();
        status.waitForPeers("no leader").close();
        nanos += 100 * ServiceStatus.LONG_WAIT.toNanos();
        assertThat(status.reportStart()).isTrue();
        status.ready("S3 on :9000");

        assertThat(status.reportStart()).isFalse();
        assertThat(sent).containsExactly(EXTENSION, EXTENSION, "READY=1\nSTATUS=ready: S3 on :9000");
    }

    @Test
    void onlyALongWaitForPeersCountsAsStarted() {
        status.waitForPeers("no leader");
        nanos += ServiceStatus.LONG_WAIT.toNanos() - 1;
        status.waitForPeers("no volumes");
        status.reportStart();
        nanos++;
        status.reportStart();

        assertThat(sent).containsExactly(EXTENSION, "READY=1\nSTATUS=waiting for other hosts: no leader");
    }

    @Test
    void theEndOfARoleIsReportedOnlyWhileTheServerIsReady() {
        status.changed("early");
        status.ready("two roles");
        status.changed("one role");
        status.stopping();
        status.changed("late");

        assertThat(sent)
                .containsExactly(
                        "READY=1\nSTATUS=ready: two roles", "STATUS=ready: one role", "STOPPING=1\nSTATUS=stopping");
    }

    @Test
    void aServerThatStopsIsNeverReportedAsReady() {
        status.stopping();
        status.ready("S3 on :9000");

        assertThat(status.reportStart()).isFalse();
        assertThat(sent).containsExactly("STOPPING=1\nSTATUS=stopping");
    }
}

package io.coffer.metaserver.renewal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ExpiringAuthorityTest {
    private static final Instant EXPIRY = Instant.parse("2036-01-01T00:00:00Z");

    @Test
    void theRenewalBeginsAYearBeforeTheExpiry() {
        assertThat(due(366, Node.State.UP, Optional.empty())).isZero();
        assertThat(due(364, Node.State.UP, Optional.empty())).isEqualTo(2);
    }

    @Test
    void anAbsentNodeDelaysItUntilItIsLostAndTheExpiryIsNear() {
        assertThat(due(91, Node.State.LOST, Optional.empty())).isZero();
        assertThat(due(89, Node.State.DOWN, Optional.empty())).isZero();
        assertThat(due(89, Node.State.LOST, Optional.empty())).isOne();
    }

    @Test
    void onlyAStalledAutomaticRenewalIsReplaced() {
        assertThat(due(300, Node.State.UP, running(Renewal.Scope.AUTHORITY, 300)))
                .isZero();
        assertThat(due(300, Node.State.UP, running(Renewal.Scope.AUTHORITY, 302)))
                .isEqualTo(2);
        assertThat(due(300, Node.State.UP, running(Renewal.Scope.CLUSTER, 302))).isZero();
    }

    private static int due(int daysLeft, Node.State second, Optional<Renewal> last) {
        ClusterMap map =
                ClusterMap.of(1, List.of(node(1, Node.State.UP), node(2, second)), List.of(), List.of(), List.of());
        return ExpiringAuthority.dueFor(EXPIRY, last, map, before(daysLeft)).size();
    }

    private static Optional<Renewal> running(Renewal.Scope scope, int daysLeft) {
        long millis = before(daysLeft).toEpochMilli();
        NodeId driver = node(1, Node.State.UP).id();
        return Optional.of(
                new Renewal(new UUID(1, 1), scope, driver, "", List.of(), RenewalStep.TRUST, "", millis, millis, 0));
    }

    private static Instant before(int days) {
        return EXPIRY.minus(Duration.ofDays(days));
    }

    private static Node node(int number, Node.State state) {
        return new Node(
                new NodeId(new UUID(0, number)),
                Node.Role.METASERVER,
                "n" + number,
                "s/r/" + number,
                "",
                "",
                state,
                false);
    }
}

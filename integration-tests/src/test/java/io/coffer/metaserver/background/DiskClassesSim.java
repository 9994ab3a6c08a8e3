package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.id.DiskClass;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/** The runs of {@link RepairSim} with flash in every node, and with an operator who changes the classes of disks amid the faults. */
@ExtendWith(InSimulatedTime.class)
@Tag(Suite.STORAGE)
final class DiskClassesSim {
    private static final int SEEDS = 40;
    private static final long[] ONCE_FAILED = {};

    private static final List<ProtectionPolicy> POLICIES = List.of(
            policy("ec-4+2", DiskClass.DEFAULT),
            policy("ec-2+1", DiskClass.DEFAULT),
            policy("replica-3", DiskClass.DEFAULT),
            policy("ec-2+2", SimulatedCluster.FLASH));

    private static ProtectionPolicy policy(String scheme, DiskClass largeClass) {
        ProtectionScheme large = ProtectionScheme.parse(scheme);
        return new ProtectionPolicy(
                "simulated",
                large,
                ProtectionPolicy.of(large).small(),
                300,
                FailureDomain.RACK,
                Sites.ANY,
                false,
                largeClass,
                SimulatedCluster.FLASH);
    }

    @Test
    void nothingIsLostAndEveryMemberEndsInItsClass() {
        Logger log = (Logger) LoggerFactory.getLogger("io.coffer");
        log.setLevel(Seeds.isReplay() ? null : Level.OFF);
        Tally all = new Tally();
        try {
            Seeds.simulate("DiskClassesSim", SEEDS, ONCE_FAILED, seed -> {
                try (RepairRun run =
                        new RepairRun(seed, POLICIES.get(Math.floorMod(seed, POLICIES.size())), Flaw.NONE)) {
                    run.live();
                    all.add(run.network.tally);
                }
            });
        } finally {
            log.setLevel(null);
        }
        System.out.println("DiskClassesSim: " + all);
        if (!Seeds.isReplay()) {
            assertThat(all.seen())
                    .contains(
                            Tally.Seen.CLASS_CORRECTED,
                            Tally.Seen.WRITTEN_TO_FLASH,
                            Tally.Seen.OVERFLOWED,
                            Tally.Seen.DISK_LOST);
        }
    }
}

package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.rewrite.ListConversions;
import io.coffer.common.metadata.rewrite.ListRevisits;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Converts the bucket of a simulated cluster between its policy and plain copies, and packs its small objects. */
final class Rewriting {
    private final SimulatedCluster cluster;
    private final List<SimulatedGateway> gateways;
    private final ProtectionPolicy copies;

    /** The policy that the bucket has now. Writers keep to the first one, as gateways with an old view do. */
    private ProtectionPolicy current;

    Rewriting(SimulatedCluster cluster, List<SimulatedGateway> gateways) {
        this.cluster = cluster;
        this.gateways = gateways;
        this.current = cluster.policy;
        this.copies = new ProtectionPolicy(
                "copies",
                current.small(),
                current.small(),
                0,
                current.across(),
                current.sites(),
                false,
                current.largeClass(),
                current.largeClass());
    }

    void step(SimulatedGateway gateway) {
        switch (cluster.random.nextInt(12)) {
            case 0 -> changePolicy();
            case 1, 2 -> {
                writeSmallObjects(gateway);
                gateway.pack();
            }
            case 3, 4 -> gateway.pack();
            default -> gateway.convert();
        }
    }

    /** Returns a job that has work to do. Both jobs wait for healthy volumes, so they must begin before the faults to meet many of them. */
    Runnable prepare(SimulatedGateway gateway) {
        if (current.equals(copies) || cluster.random.nextBoolean()) {
            changePolicy();
            return gateway::convert;
        }
        writeSmallObjects(gateway);
        return gateway::pack;
    }

    /** A pack of fewer objects saves no space. */
    private void writeSmallObjects(SimulatedGateway gateway) {
        IntStream.range(0, 6).forEach(any -> gateway.write(280 + cluster.random.nextInt(20)));
    }

    private void changePolicy() {
        ProtectionPolicy policy = current.equals(copies) ? cluster.policy : copies;
        cluster.metadata.execute(new ProtectionCommand.CreatePolicy(policy));
        cluster.metadata.execute(new ConversionCommand.ConvertBucket(cluster.bucket.id(), policy.name()));
        current = policy;
    }

    /** Once all volumes are healthy, the conversion must end, and every extent must have the layout of the policy. */
    void finish(Runnable check) {
        for (int rounds = 0; !isFinished(); rounds++) {
            assertThat(rounds).as("rounds of the conversion").isLessThan(60);
            // A gateway avoids for a while what has failed it.
            cluster.network.time.advance(Duration.ofSeconds(20));
            gateways.getLast().convert();
            check.run();
        }
        for (Ledger.Extent extent : cluster.ledger.extents()) {
            ExtentSlice slice = extent.slice();
            VolumeKind wanted = current.kindFor(slice.packing() == null ? slice.extentLength() : Long.MAX_VALUE);
            assertThat(
                            slice.standsInFor() != null
                                    ? slice.standsInFor()
                                    : VolumeKind.of(
                                            cluster.metadata.map().volumes().get(slice.volume())))
                    .as("the layout of %s", slice)
                    .isIn(wanted, wanted.on(current.largeClass()));
        }
    }

    private boolean isFinished() {
        return cluster.metadata.ask(new ListConversions(true)).conversions().isEmpty()
                && cluster.metadata
                        .ask(GroupId.ONLY_BUCKETS, new ListRevisits(null, 1))
                        .revisits()
                        .isEmpty();
    }
}

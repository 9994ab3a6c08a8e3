package io.coffer.metaserver.background;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Destroys data in a simulated cluster, as far as the policy promises to bear it: no volume gets more members that are lost, damaged or
 * behind than its scheme has losses. A write is acknowledged with fewer chunks than that, so it meets one loss at most.
 */
final class Losses {
    private final SimulatedCluster cluster;
    private final List<SimulatedGateway> gateways;
    private final Random random;
    private final Tally tally;

    Losses(SimulatedCluster cluster, List<SimulatedGateway> gateways) {
        this.cluster = cluster;
        this.gateways = gateways;
        this.random = cluster.random;
        this.tally = cluster.network.tally;
    }

    /** An empty disk is in the place of another from the next start on. */
    void loseDisk(SimulatedNode node) {
        int index = random.nextInt(node.disks.size());
        if (admit(List.of(node.disks.get(index)), Tally.Seen.DISK_LOST)) {
            node.kill();
            node.disks.set(index, cluster.newDisk(node.disks.get(index).wantedClass()));
        }
    }

    /** A node is gone with all its disks, and an empty one joins its rack. */
    void loseNode(SimulatedNode node) {
        if (admit(node.disks, Tally.Seen.NODE_LOST)) {
            replace(node);
        }
    }

    /** A site is gone with all its nodes, and empty ones join its racks. Returns whether the policy tolerates that now. */
    boolean loseSite(String site) {
        List<SimulatedNode> nodes = cluster.nodes.stream()
                .filter(node -> !node.gone && node.site().equals(site))
                .toList();
        boolean admitted =
                admit(nodes.stream().flatMap(node -> node.disks.stream()).toList(), Tally.Seen.SITE_LOST);
        if (admitted) {
            nodes.forEach(this::replace);
        }
        return admitted;
    }

    /** Destroys a node whatever the policy tolerates, and lets an empty one join its rack. */
    void replace(SimulatedNode node) {
        node.kill();
        node.gone = true;
        node.disks.clear();
        cluster.join(node.rack());
    }

    void takeImage(SimulatedNode node) {
        SimulatedChunks.Content disk = node.disks.get(random.nextInt(node.disks.size()));
        node.images.put(disk.id, disk.copy());
    }

    /** A disk is what it was some time ago, from the next start on. An image is used once. */
    void restoreImage(SimulatedNode node) {
        int index = random.nextInt(node.disks.size());
        SimulatedChunks.Content disk = node.disks.get(index);
        if (node.images.containsKey(disk.id) && admit(List.of(disk), Tally.Seen.OLD_IMAGE)) {
            node.kill();
            node.disks.set(index, node.images.remove(disk.id));
            node.disks.get(index).setBackUnnoticed = true;
        }
    }

    /** A chunk no longer matches its checksums. */
    void damageChunk(SimulatedNode node) {
        SimulatedChunks.Content disk = node.disks.get(random.nextInt(node.disks.size()));
        if (!disk.chunks.isEmpty() && admit(List.of(disk), Tally.Seen.CHUNK_DAMAGED)) {
            List.copyOf(disk.chunks.values()).get(random.nextInt(disk.chunks.size())).damaged = true;
        }
    }

    /** The disks that a volume has left and that still have chunks of it. A member that returns to one takes them over, with their damage. */
    private List<SimulatedChunks.Content> formerDisks(Volume volume) {
        return cluster.nodes.stream()
                .flatMap(node -> node.disks.stream())
                .filter(disk -> volume.members().stream()
                        .flatMap(member ->
                                Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous())))
                        .noneMatch(location -> location.disk().equals(disk.id)))
                .filter(disk -> disk.chunks.keySet().stream()
                        .anyMatch(key -> key.volume().equals(volume.id())))
                .toList();
    }

    /** After a restart of the survivors, too, enough must be left to meet every write quorum. Otherwise none of them ever counts as current. */
    private static boolean isBearable(ProtectionScheme scheme, BitSet slots, int formerDisks) {
        return scheme.spare(slot -> !slots.get(slot)) >= formerDisks
                && (formerDisks == 0
                        ? !scheme.isWriteQuorum(slots::get)
                        : slots.cardinality() + formerDisks < scheme.writeQuorum());
    }

    private boolean admit(List<SimulatedChunks.Content> victims, Tally.Seen what) {
        if (gateways.stream().anyMatch(gateway -> gateway.metLoss)) {
            return false;
        }
        boolean isSecond = false;
        for (Volume volume : cluster.metadata.map().volumes().values()) {
            int hit = 0;
            BitSet impaired = new BitSet();
            int impairedFormerly = 0;
            boolean isRebuilding = false;
            for (int slot = 0; slot < volume.members().size(); slot++) {
                Member member = volume.members().get(slot);
                SimulatedChunks.Content disk = cluster.content(member.location());
                SimulatedChunks.Content before = member.previous() == null ? null : cluster.content(member.previous());
                boolean isVictim = disk != null && victims.contains(disk) || before != null && victims.contains(before);
                hit += isVictim ? 1 : 0;
                impaired.set(slot, isVictim || !member.isCurrent() || disk == null || disk.hasSuffered(volume.id()));
                isRebuilding |= !isVictim && member.previous() != null && before == null;
            }
            for (SimulatedChunks.Content disk : formerDisks(volume)) {
                boolean isVictim = what == Tally.Seen.CHUNK_DAMAGED && victims.contains(disk);
                hit += isVictim ? 1 : 0;
                impairedFormerly += isVictim || disk.hasSuffered(volume.id()) ? 1 : 0;
            }
            // A write that is under way may have only one chunk to spare.
            boolean isWriting = gateways.stream().anyMatch(cluster.network::isBusy);
            if (hit > 0 && !isBearable(volume.scheme(), impaired, impairedFormerly) || hit > 1 && isWriting) {
                return false;
            }
            isSecond |= hit > 0 && isRebuilding;
        }
        gateways.forEach(gateway -> gateway.metLoss = cluster.network.isBusy(gateway));
        tally.saw(what);
        if (isSecond) {
            tally.saw(Tally.Seen.SECOND_LOSS);
        }
        return true;
    }
}

package io.coffer.metaserver.background;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.Volume;
import io.coffer.common.erasure.Striping;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One life of a simulated cluster: troubled phases in which a seed decides what happens, each followed by a calm in which all must heal.
 *
 * <p>The faults of nodes, racks, calls and disks stay within the policy's tolerance. Meanwhile members are rebalanced, and the bucket is converted
 * back and forth and packed. No such move may lower protection, and every conversion must end with the layout of its policy.
 *
 * <p>No read may return a wrong byte, and a read must succeed if enough chunks are reachable. While only space is short, a write is refused or has
 * all its chunks, and added disks must let every member catch up although the full ones stay full. Once the faults end, every volume must become
 * healthy, every temporarily replicated extent must be coded, and every unreferenced chunk must be deleted.
 */
final class RepairRun implements AutoCloseable {
    private static final int PHASES = 4;
    private static final int EVENTS = 300;

    /** More would only make each check dearer. */
    private static final int MAX_OBJECTS = 16;

    private static final int MAX_NODES = 20;
    private static final int MAX_ROUNDS = 25;

    final SimulatedNetwork network;
    final SimulatedCluster cluster;
    final List<SimulatedGateway> gateways;
    final Invariants invariants;
    final Interventions interventions;

    private final Random random;
    private final Rewriting rewriting;
    final Losses losses;
    private final SiteFaults sites;
    private final Shortages shortages;
    private final Balancing balancing;

    /**
     * The number of troubles in a thousand events. Some faults need many of them, and others need time between them.
     */
    private int troubles;

    private int pauses;

    /** The first one. It is kept because it may come from inside a call whose caller catches it. */
    private @Nullable Throwable failure;

    RepairRun(long seed, ProtectionPolicy policy, Flaw flaw) {
        random = new Random(new SplittableRandom(seed).nextLong());
        network = new SimulatedNetwork(random, this::event);
        CallerTime.NETWORK.set(network);
        cluster = new SimulatedCluster(random, network, policy, flaw, random.nextInt(32) > 0);
        gateways = List.of(
                new SimulatedGateway(cluster, 2000),
                new SimulatedGateway(cluster, 8 << 20),
                new SimulatedGateway(cluster, 8 << 20));
        invariants = new Invariants(cluster);
        interventions = new Interventions(cluster);
        cluster.beforeVerdict = interventions::check;
        losses = new Losses(cluster, gateways);
        rewriting = new Rewriting(cluster, gateways);
        sites = new SiteFaults(cluster, gateways, losses);
        shortages = new Shortages(cluster);
        balancing = new Balancing(cluster);
        calm();
    }

    void live() {
        for (int phase = 0; phase < PHASES; phase++) {
            troubles = 30 << random.nextInt(4);
            Runnable job = rewriting.prepare(gateways.getLast());
            cluster.slowSpells.begin();
            shortages.begin();
            balancing.begin();
            network.chaos = true;
            pauses = 0;
            job.run();
            for (int event = 0; event < EVENTS; event++) {
                pauses = 0;
                cluster.metadata.forgetCalls();
                event();
            }
            network.chaos = false;
            writeDuringShortage();
            if (phase == PHASES - 1) {
                outgrowShortage();
            }
            if (!calm()) {
                return;
            }
        }
        cluster.slowSpells.end();
        interventions.retireDisk(obstacle -> requireNone(until(obstacle, this::repairRound)));
        calm();
        tidyUp();
        rebalance();
    }

    private void rebalance() {
        balancing.growAndSettle(() -> {
            balancing.check();
            invariants.check();
            repairRound();
            cluster.nodes.forEach(SimulatedNode::sweep);
        });
        if (calm()) {
            tidyUp();
        }
    }

    /** Anything that can happen, be it in the middle of something else. */
    private void event() {
        try {
            anyEvent();
            interventions.check();
            balancing.check();
            invariants.check();
        } catch (AssertionError | RuntimeException e) {
            failure = failure == null ? e : failure;
        }
        if (failure != null) {
            throw new AssertionError(failure.getMessage(), failure);
        }
    }

    private void anyEvent() {
        network.tally.event();
        if (random.nextInt(1000) < troubles) {
            trouble(cluster.anyNode());
        } else if (random.nextInt(3) == 0) {
            request(gateways.get(random.nextInt(gateways.size())));
        } else {
            upkeep(cluster.anyNode());
        }
    }

    private void request(SimulatedGateway gateway) {
        List<String> keys = cluster.ledger.keys();
        if (keys.isEmpty()) {
            write(gateway);
            return;
        }
        String key = keys.get(random.nextInt(keys.size()));
        switch (keys.size() > MAX_OBJECTS ? 0 : random.nextInt(19)) {
            case 0 -> gateway.delete(key);
            case 1 -> gateway.copy(key);
            case 2, 3 -> gateway.read(key, false);
            case 4, 5, 6 -> readUndisturbed(gateway, key);
            case 7, 8, 9 -> gateway.codeStandIn();
            case 10, 11, 12 -> rewriting.step(gateway);
            default -> write(gateway);
        }
    }

    /** A few objects have more than one row of cells, and more bytes than a writer keeps for a second try. */
    private void write(SimulatedGateway gateway) {
        int row = cluster.policy.large().readQuorum() * Striping.CELL_BYTES;
        boolean isLarge = gateway != gateways.getFirst() && random.nextInt(300) == 0;
        gateway.write(isLarge ? row - 1 + random.nextInt(3) * random.nextInt(2, 9999) : 1 + random.nextInt(5000));
    }

    private void readUndisturbed(SimulatedGateway gateway, String key) {
        boolean before = network.chaos;
        network.chaos = false;
        gateway.read(key, !gateway.cutOff && invariants.isReadable(key));
        network.chaos = before;
    }

    private void upkeep(SimulatedNode node) {
        switch (random.nextInt(28)) {
            case 0 -> cluster.nodes.forEach(any -> any.frozen = false);
            case 1 -> {
                heal(node);
                node.disks.forEach(disk -> disk.full = false);
            }
            case 2, 3, 4, 5 -> node.start();
            case 6, 7 -> cluster.watchNodes();
            case 8 -> cluster.reportDisks();
            case 9, 10 -> cluster.replaceMembers();
            case 11 -> cluster.keepVolumes();
            case 12 -> cluster.reclaim();
            case 13 -> cluster.collectOrphans();
            case 14 -> node.sweep();
            case 15 -> node.scrub();
            case 16, 17 -> node.finishCommits();
            case 18 -> network.time.advance(Duration.ofMillis(random.nextInt(network.isIdle() ? 20_000 : 2000)));
            case 19 -> node.repairSome(1);
            default -> {
                node.follow();
                node.repairSome(1 + random.nextInt(30));
            }
        }
    }

    private void heal(SimulatedNode node) {
        cluster.nodes.forEach(any -> any.cutOff = false);
        gateways.forEach(gateway -> gateway.cutOff = false);
        cluster.drain(node, false);
        interventions.end(node);
    }

    private void trouble(SimulatedNode node) {
        if (sites.mayStrike(node.site())) {
            return;
        }
        switch (random.nextInt(20)) {
            case 0, 1 -> node.kill();
            case 2 -> node.frozen = node.running != null;
            case 3 -> flap(node);
            case 4 -> partition(node);
            case 5 -> gateways.forEach(gateway -> gateway.dead |= network.isBusy(gateway));
            case 6 -> node.disks.get(random.nextInt(node.disks.size())).full = true;
            case 7, 8 -> interventions.begin(node);
            case 9, 10 -> losses.takeImage(node);
            case 11, 12 -> losses.restoreImage(node);
            case 13, 14 -> losses.loseDisk(node);
            case 15, 16 -> losses.damageChunk(node);
            case 17 -> joinOrLeave(node);
            default -> pause(node);
        }
    }

    private void flap(SimulatedNode node) {
        for (int times = 0; times < 2; times++) {
            node.kill();
            cluster.watchNodes();
            node.start();
            cluster.watchNodes();
        }
    }

    /** Cuts off a node or its rack, and some gateways with it. */
    private void partition(SimulatedNode node) {
        boolean wholeRack = random.nextBoolean();
        cluster.nodes.forEach(
                any -> any.cutOff = any == node || wholeRack && any.rack().equals(node.rack()));
        gateways.forEach(gateway -> gateway.cutOff = random.nextInt(4) == 0);
    }

    private void joinOrLeave(SimulatedNode node) {
        if (cluster.nodes.size() >= MAX_NODES) {
            return;
        }
        if (random.nextInt(4) == 0) {
            cluster.join(node.rack());
        } else {
            losses.loseNode(node);
        }
    }

    /** Lets so much time pass that nodes count as lost. No call takes hours, so a month passes only between calls. */
    private void pause(SimulatedNode node) {
        if (network.isIdle() && random.nextInt(4) == 0) {
            node.kill();
            cluster.nodes.forEach(any -> {
                any.frozen = false;
                any.finishCommits();
            });
            network.time.advance(Duration.ofDays(30));
            network.tally.saw(Tally.Seen.MONTH_AWAY);
        } else if (pauses++ < 4) {
            network.time.advance(Duration.ofSeconds(400));
        }
        cluster.watchNodes();
    }

    private void endAllButShortage() {
        for (SimulatedNode node : cluster.nodes) {
            node.frozen = false;
            heal(node);
            node.finishCommits();
        }
    }

    /** While only room is lacking, an object is either refused or written with all its chunks. */
    private void writeDuringShortage() {
        endAllButShortage();
        repairRound();
        // A gateway avoids for a while what has failed it.
        network.time.advance(Duration.ofSeconds(20));
        List<String> before = cluster.ledger.keys();
        gateways.forEach(gateway -> gateway.write(1 + random.nextInt(5000)));
        cluster.ledger.keys().stream().filter(key -> !before.contains(key)).forEach(invariants::checkWrittenInFull);
        invariants.check();
    }

    /**
     * Added disks are enough for every member to catch up, although the full ones stay full. Only where three members of a volume are moving at
     * once, or its only one, none of them may be able to give up its chunks.
     */
    private void outgrowShortage() {
        Predicate<Volume> canMove = volume -> volume.members().stream()
                        .filter(member -> member.previous() != null)
                        .count()
                < (volume.members().size() == 1 ? 1 : 3);
        repairUntil(() -> invariants.firstUnsettledMember(canMove), () -> {
            shortages.addDisks();
            repairRound();
        });
    }

    /** Ends all troubles. Everything must then be readable, and become whole and coded. Returns false where {@link #mend} does. */
    boolean calm() {
        boolean isWhole = mend();
        cluster.ledger.keys().forEach(key -> gateways.getLast().read(key, true));
        if (!isWhole) {
            return false;
        }
        rewriting.finish(invariants::check);
        for (int left = cluster.ledger.standIns().size(); left > 0; left--) {
            // A gateway avoids for a while what has failed it.
            network.time.advance(Duration.ofSeconds(20));
            gateways.getFirst().codeStandIn();
            invariants.check();
        }
        if (!cluster.ledger.standIns().isEmpty()) {
            throw new AssertionError("stand-ins are left: " + cluster.ledger.standIns());
        }
        return true;
    }

    /** Ends all troubles and waits until every volume is whole. Returns false if one never can be. */
    boolean mend() {
        endAllButShortage();
        shortages.end();
        return repairUntil(invariants::firstLack, this::repairRound);
    }

    private boolean repairUntil(Supplier<@Nullable String> obstacle, Runnable round) {
        String lack = until(obstacle, round);
        if (lack != null && cluster.callTargetsLost()) {
            network.tally.saw(Tally.Seen.WAITED_FOR_OPERATOR);
            lack = until(obstacle, round);
        }
        if (lack != null && (invariants.hasUnprovableVolume() || invariants.hasTemporaryVolumeOnLostDisks())) {
            network.tally.saw(Tally.Seen.STAYED_BEHIND);
            return false;
        }
        if (lack != null && (invariants.hasTwoLosses() || invariants.hasDamagedOrphan())) {
            network.tally.saw(Tally.Seen.WAITED_FOR_ORPHANS);
            network.time.advance(Duration.ofHours(27));
            lack = until(obstacle, () -> {
                tidyRound();
                round.run();
            });
        }
        requireNone(lack);
        return true;
    }

    /** Gives every node and every step of the metaserver a turn. */
    void repairRound() {
        cluster.nodes.forEach(SimulatedNode::start);
        cluster.nodes.forEach(interventions::classify);
        cluster.watchNodes();
        cluster.reportDisks();
        cluster.keepVolumes();
        cluster.replaceMembers();
        for (SimulatedNode node : cluster.nodes) {
            node.follow();
            node.scrub();
            node.repairAll();
        }
    }

    /** Nothing may be left on the disks in the end but the chunks that versions reference, each in its slot. */
    void tidyUp() {
        network.time.advance(Duration.ofHours(27));
        requireNone(until(invariants::firstLeak, this::tidyRound));
    }

    private void tidyRound() {
        cluster.reclaimAll();
        cluster.deleteUnusedVolumes();
        for (SimulatedNode node : cluster.nodes) {
            cluster.collectOrphans();
            node.follow();
            // A sweep takes one volume of one disk at a time, and all of them may have moved.
            for (int i = 0; i < 5 + cluster.metadata.map().volumes().size() / 4; i++) {
                node.sweep();
            }
        }
    }

    /** Repeats a round until nothing is in the way. Returns what still is after many rounds, or null. */
    private @Nullable String until(Supplier<@Nullable String> obstacle, Runnable round) {
        for (int rounds = 1; rounds <= MAX_ROUNDS; rounds++) {
            network.tally.event();
            round.run();
            invariants.check();
            if (obstacle.get() == null) {
                return null;
            }
            network.time.advance(Duration.ofSeconds(2L * rounds * rounds));
        }
        return obstacle.get();
    }

    private static void requireNone(@Nullable String obstacle) {
        if (obstacle != null) {
            throw new AssertionError("all is calm, and still " + obstacle);
        }
    }

    @Override
    public void close() {
        CallerTime.NETWORK.remove();
        cluster.close();
    }
}

package io.coffer.metaserver.renewal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk.Prepared;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.proto.rpc.RenewalMessages.FollowRequest;
import io.coffer.proto.rpc.RenewalMessages.FollowResponse;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** Three hosts with the real driver and followers, which take turns by a seed. A call needs mutual trust, as a handshake does. */
final class SimulatedCluster implements RenewalDriver.Work, AutoCloseable {
    private static final int MAX_TURNS = 50_000;

    final SplittableRandom random;
    final SecureRandom secrets = new SecureRandom();
    final ManualTime time = new ManualTime(1_800_000_000_000L);
    final CertificateAuthority firstAuthority =
            CertificateAuthority.make(new ClusterId(new UUID(1, 1)), time.now(), secrets);
    final ClusterKey firstKey = ClusterKey.make(secrets);
    final TimedCalls<MetadataUnavailableException> calls;

    /** The nodes that the operator trusts. */
    final List<SimulatedNode> trusted = new ArrayList<>();

    /** The running processes of an intruder, and of hosts that were left out. */
    final List<SimulatedNode> strangers = new ArrayList<>();

    private final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();
    private final TimedCalls<MetadataUnavailableException> reliable;
    private final Map<UUID, Set<RenewalStep>> performed = new HashMap<>();
    private final Map<UUID, DrivenRenewal> renewals = new HashMap<>();
    private final ClusterMap map;

    /** The probability with which a call or a piece of work fails. */
    double failures;

    /** The step that does not begin while this is set. */
    RenewalStep stopBefore;

    SimulatedCluster(long seed) throws IOException, GeneralSecurityException {
        random = new SplittableRandom(seed);
        reliable = TimedCalls.of(metadata, time, secrets, Duration.ofMinutes(1));
        calls = TimedCalls.of(
                metadata.through(Interceptor.unavailable()
                        .when(_ -> fails())
                        .andThen(Interceptor.losingAnswers().when(_ -> fails()))),
                time,
                secrets,
                Duration.ofMinutes(1));
        for (int host = 1; host <= 3; host++) {
            for (Node.Role role : List.of(Node.Role.METASERVER, Node.Role.GATEWAY, Node.Role.DATASERVER)) {
                trusted.add(
                        new SimulatedNode(this, new NodeId(new UUID(2, trusted.size() + 1)), role, "10.0.0." + host));
            }
        }
        map = ClusterMap.of(1, trusted.stream().map(SimulatedNode::onMap).toList(), List.of(), List.of(), List.of());
    }

    ClusterMap map() {
        return map;
    }

    private boolean fails() {
        return random.nextDouble() < failures;
    }

    void maybeFail() throws IOException {
        if (fails()) {
            throw new IOException("a simulated failure");
        }
    }

    FollowResponse call(SimulatedNode caller, String address, FollowRequest request) throws IOException {
        SimulatedNode server = trusted.stream()
                .filter(node -> node.driver != null && node.address().equals(address))
                .findFirst()
                .orElseThrow(() -> new IOException("no route"));
        // A stranger checks nothing, and may still have a connection from before.
        if (trusted.contains(caller) && !(caller.trusts(server) && server.trusts(caller))) {
            throw new AssertionError("two trusted nodes refuse each other");
        }
        maybeFail();
        FollowResponse answer;
        try {
            answer = server.driver.follow(caller.asCaller(), request);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        if (!answer.getClusterKey().isEmpty()) {
            assertThat(trusted)
                    .as("the key travels only when every node refuses the former authorities")
                    .allMatch(node -> node.identity.get().trusted().size() == 1);
            assertThat(caller.hasKey()).as("a dataserver never gets the key").isTrue();
        }
        caller.answers.add(answer);
        maybeFail();
        return answer;
    }

    /** Does what the operator's command does. */
    void begin(SimulatedNode driver, Renewal.Scope scope) throws Exception {
        double before = failures;
        failures = 0;
        driver.keys.powerOffAtOperation(Long.MAX_VALUE);
        Prepared prepared = driver.driver.prepare(
                scope, trusted.stream().map(SimulatedNode::member).toList());
        if (prepared.renewal().step() == RenewalStep.PREPARED) {
            store(prepared.renewal().advanced(time.millis()));
        }
        failures = before;
    }

    void store(Renewal renewal) throws MetadataUnavailableException, RefusedException {
        Renewal.stored(reliable).update(_ -> Optional.of(renewal));
    }

    Renewal stored() {
        try {
            return Renewal.stored(reliable).read().value().orElseThrow();
        } catch (MetadataUnavailableException e) {
            throw new AssertionError(e);
        }
    }

    <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Lets one job of one process run once, and checks what must hold at every moment. */
    void turn() throws IOException, InterruptedException {
        time.advance(Duration.ofMillis(10));
        boolean isStranger = !strangers.isEmpty() && random.nextInt(4) == 0;
        SimulatedNode node = any(isStranger ? strangers : trusted);
        try {
            if (isStranger) {
                node.follower.wake();
            }
            if (!isStranger && node.driver != null && random.nextBoolean()) {
                node.driver.lead();
            } else {
                node.follower.follow();
            }
        } catch (IOException | MetadataUnavailableException | RefusedException _) {
            // The job runs again.
        }
        for (SimulatedNode one : trusted) {
            if (one.keys.isOff()) {
                one.restart();
            }
        }
        checkCompatible();
    }

    void runUntil(BooleanSupplier condition) throws IOException, InterruptedException {
        for (int turns = 0; !condition.getAsBoolean(); turns++) {
            if (turns == MAX_TURNS) {
                throw new AssertionError("the renewal is stuck: " + stored());
            }
            turn();
        }
    }

    private void checkCompatible() {
        for (SimulatedNode one : trusted) {
            for (SimulatedNode other : trusted) {
                if (!one.trusts(other)) {
                    throw new AssertionError(one.id + " refuses " + other.id + " in " + stored());
                }
                if (one.hasKey()
                        && other.hasKey()
                        && !one.key.get().versions().contains(other.key.get().sealing())) {
                    throw new AssertionError(one.id + " cannot open the secrets of " + other.id + " in " + stored());
                }
            }
        }
    }

    /** Runs to the end, and checks the result in the files that outlast a power cut of all nodes. */
    void finish() throws IOException, InterruptedException {
        runUntil(() -> stored().step() == RenewalStep.DONE);
        failures = 0;
        trusted.forEach(node -> node.keys.powerOffAtOperation(Long.MAX_VALUE));
        Renewal done = stored();
        DrivenRenewal made = renewals.get(done.id());
        boolean isWhole = done.scope() == Renewal.Scope.CLUSTER;
        for (SimulatedNode node : trusted) {
            node.restart();
            assertThat(node.identity.get().trusted())
                    .containsExactly(made.authority().certificate());
            if (node.hasKey()) {
                assertThat(node.key.get().first()).isEqualTo(firstKey);
                assertThat(node.key.get().sealing()).isEqualTo(isWhole ? made.key() : firstKey);
            }
        }
        assertThat(performed.get(done.id()))
                .containsExactlyElementsOf(done.scope().steps().stream()
                        .filter(step -> step != RenewalStep.PREPARED && step != RenewalStep.DONE)
                        .toList());
        for (SimulatedNode stranger : strangers) {
            assertThat(stranger.answers)
                    .as("the secrets that a stranger has got")
                    .noneMatch(answer -> made.authority()
                                    .certificate()
                                    .equals(stranger.identity.get().authority())
                            || (!answer.getClusterKey().isEmpty()
                                    && ClusterKey.of(answer.getClusterKey().toByteArray())
                                            .versions()
                                            .contains(made.key())));
        }
        runUntil(() -> trusted.stream().allMatch(SimulatedCluster::isTidy));
    }

    private static boolean isTidy(SimulatedNode node) {
        try {
            return node.keys.list("").stream().noneMatch(name -> name.matches("renewal\\.\\w+"));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    void note(Renewal renewal, RenewalStep step) {
        performed.computeIfAbsent(renewal.id(), _ -> new LinkedHashSet<>()).add(step);
    }

    @Override
    public Prepared prepare(Renewal renewal) {
        return new Prepared(renewal, "access", "secret", "");
    }

    @Override
    public boolean perform(DrivenRenewal driven) throws IOException {
        maybeFail();
        Renewal renewal = driven.renewal();
        if (renewal.step() == stopBefore) {
            return false;
        }
        renewals.put(renewal.id(), driven);
        if (renewal.step() != RenewalStep.MASTER_KEYS) {
            note(renewal, renewal.step());
        }
        return random.nextInt(4) > 0;
    }

    @Override
    public void wake(NodeId id) {
        trusted.stream().filter(node -> node.id.equals(id) && !fails()).forEach(node -> node.follower.wake());
    }

    @Override
    public void close() {
        trusted.forEach(node -> node.identity.close());
        strangers.forEach(node -> node.identity.close());
        metadata.close();
    }
}

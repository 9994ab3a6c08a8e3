package io.coffer.metaserver.renewal;

import static com.google.common.base.Verify.verify;

import com.google.protobuf.ByteString;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.renewal.NewNodeKey;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.Renewal.Member;
import io.coffer.common.renewal.RenewalDesk.Prepared;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.CertificateRequest;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.proto.rpc.RenewalMessages.FollowRequest;
import io.coffer.proto.rpc.RenewalMessages.FollowResponse;
import java.io.IOException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads the trusted nodes through the steps of a renewal. An intruder may have the former authority, and with it any certificate and the right to
 * write all metadata, so the driver relies only on its own file and on its callers' connections. Thread-safe.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>A step begins when every trusted node has finished the one before it. Any two of them therefore trust each other, and open each other's secrets.
 *   <li>The new authority certifies one key for each trusted node, which has come from the address that the operator has named. A second key from
 *       there ends the renewal, because one of the two is an intruder's.
 *   <li>From {@link RenewalStep#PRESENT} on, a report counts only on a connection with a new certificate.
 *   <li>No secret leaves the driver before {@link RenewalStep#DISTRUST} is over, and then only on such a connection.
 * </ol>
 */
public final class RenewalDriver {
    private static final Logger LOG = LoggerFactory.getLogger(RenewalDriver.class);
    private static final Duration BUSY = Duration.ofMillis(500);
    private static final Duration IDLE = Duration.ofHours(1);
    private static final int MAX_PROBLEM = 500;
    private static final FollowResponse NOTHING = FollowResponse.getDefaultInstance();

    private final Dependencies dependencies;
    private final Work work;
    private final NamedValue<Optional<Renewal>, MetadataUnavailableException> stored;
    private final Signal reported = new Signal();
    private final Signal stepOpened = new Signal();

    /** Lets one thread at a time lead or prepare, without keeping the nodes' calls waiting. */
    private final Object leading = new Object();

    // Guarded by this.
    private @Nullable DrivenRenewal driven;

    /** The nodes that have not finished the present step; null until the driver's own part of it is done. */
    private @Nullable Set<NodeId> awaited;

    private final Map<NodeId, String> problems = new HashMap<>();
    private volatile Duration pause = IDLE;

    /**
     * @param address the one at which other nodes call this metaserver
     * @param keys this metaserver's directory of keys
     */
    public record Dependencies(
            PeerIdentity self,
            String address,
            FileSystem keys,
            Supplier<ClusterKey> clusterKey,
            SystemGroupCalls<MetadataUnavailableException> metadata,
            Supplier<ClusterMap> map,
            WallClock clock,
            SecureRandom random) {}

    /** The work that needs the other parts of the driver's process. */
    public interface Work {
        /** Makes a new root key and recovery key. */
        Prepared prepare(Renewal renewal) throws IOException, MetadataUnavailableException, RefusedException;

        /** Does the driver's own part of the present step, before the nodes do theirs. It is repeated until it returns true. */
        boolean perform(DrivenRenewal renewal) throws Exception;

        /** Asks a node to call the driver, without waiting for it. */
        void wake(NodeId node);
    }

    public RenewalDriver(Dependencies dependencies, Work work) throws IOException {
        this.dependencies = dependencies;
        this.work = work;
        this.stored = Renewal.stored(dependencies.metadata);
        this.driven = DrivenRenewal.load(dependencies.keys, dependencies.random).orElse(null);
    }

    public Job job() {
        return Job.every(JobKind.RENEWAL, () -> pause, this::lead)
                .firstAfter(Duration.ZERO)
                .wokenBy(reported)
                .uninterrupted()
                .abandonedAfter(Duration.ofSeconds(1));
    }

    /** Is raised when the nodes may begin a step. */
    public Signal stepOpened() {
        return stepOpened;
    }

    /** Makes new secrets, and stores their renewal in place of any other. An automatic renewal of the authority replaces no running one of all secrets. */
    public Prepared prepare(Renewal.Scope scope, List<Member> trusted)
            throws IOException, MetadataUnavailableException, RefusedException {
        Member self = trusted.stream()
                .filter(member -> member.node().equals(dependencies.self.node()))
                .findFirst()
                .orElseThrow(() -> new IOException("it is not among the trusted nodes"));
        if (dependencies.clusterKey.get().versions().size() == ClusterKey.MAX_VERSIONS) {
            throw new IOException("the cluster key has reached its limit of " + ClusterKey.MAX_VERSIONS + " versions");
        }
        synchronized (leading) {
            Optional<Renewal> last = stored.read().value();
            if (scope == Renewal.Scope.AUTHORITY
                    && last.filter(one -> one.isRunning() && one.scope() != scope)
                            .isPresent()) {
                throw new IOException("a renewal of all secrets is under way");
            }
            long now = dependencies.clock.millis();
            Renewal renewal = new Renewal(
                    new UUID(dependencies.random.nextLong(), dependencies.random.nextLong()),
                    scope,
                    self.node(),
                    self.from().isEmpty()
                            ? dependencies.address
                            : new HostPort(
                                            self.from(),
                                            HostPort.parse(dependencies.address).port())
                                    .toString(),
                    trusted.stream()
                            .map(member -> Member.trusted(member.node(), member.from()))
                            .toList(),
                    scope.steps().getFirst(),
                    scope == Renewal.Scope.CLUSTER
                                    && last.filter(Renewal::isRunning).isPresent()
                            ? "it has replaced an unfinished renewal, and waits for its command: run that again"
                            : "",
                    now,
                    now,
                    last.map(Renewal::secretsRenewedMillis).orElse(0L));
            DrivenRenewal made = new DrivenRenewal(
                    work.prepare(renewal),
                    CertificateAuthority.make(
                            dependencies.self.cluster(), dependencies.clock.now(), dependencies.random),
                    ClusterKey.make(dependencies.random));
            try {
                beginStep(made);
                stored.update(_ -> Optional.of(renewal));
            } finally {
                reported.raise();
            }
            return made.prepared();
        }
    }

    /** Takes the renewal as far as it can go now. When it returns, no work of a replaced renewal is under way here. */
    public void lead() throws IOException, MetadataUnavailableException, RefusedException {
        synchronized (leading) {
            pause = BUSY;
            while (advance()) {
                LOG.debug("the renewal goes on");
            }
        }
    }

    /** Returns whether a further step has begun. */
    private boolean advance() throws IOException, MetadataUnavailableException, RefusedException {
        Optional<Renewal> last = stored.read().value();
        DrivenRenewal own = driven();
        if (own == null || !isSame(last, own.renewal())) {
            forget();
            Optional<Renewal> orphan = last.filter(
                    one -> one.isRunning() && !one.hasFailed() && one.driver().equals(dependencies.self.node()));
            if (orphan.isPresent()) {
                publish(orphan.get().failed("its driver has lost the new secrets"));
            }
            pause = IDLE;
            return false;
        }
        Renewal renewal = own.renewal();
        if (renewal.step() == RenewalStep.DONE || renewal.hasFailed()) {
            publish(renewal);
            forget();
            pause = IDLE;
            return false;
        }
        if (renewal.step() == RenewalStep.PREPARED && last.orElseThrow().step() == RenewalStep.PREPARED) {
            return false;
        }
        String obstacle = "";
        if (renewal.step() != RenewalStep.PREPARED && !isOpen()) {
            publish(renewal.with(
                    renewal.members(),
                    last.orElseThrow().step() == renewal.step()
                            ? last.orElseThrow().problem()
                            : ""));
            obstacle = open(own);
        }
        if (endStep()) {
            return true;
        }
        Renewal progress = progress(obstacle);
        publish(progress);
        progress.members().stream().filter(Member::awaited).forEach(member -> work.wake(member.node()));
        return false;
    }

    /** Does the driver's part of a step, and then lets the nodes do theirs. Returns the reason for a failure. */
    private String open(DrivenRenewal own) {
        try {
            if (work.perform(own)) {
                Set<NodeId> nodes = performers(own.renewal());
                synchronized (this) {
                    awaited = nodes;
                }
                stepOpened.raise();
            }
            return "";
        } catch (Exception e) {
            LOG.debug("the renewal cannot {} yet", own.renewal().step().words(), e);
            return String.valueOf(e.getMessage());
        }
    }

    private Set<NodeId> performers(Renewal renewal) throws IOException {
        List<NodeId> all = renewal.members().stream().map(Member::node).toList();
        return new LinkedHashSet<>(
                switch (renewal.step()) {
                    case TRUST, PRESENT, RECONNECT, DISTRUST, SHARE_KEY, USE_KEY -> all;
                    case MASTER_KEYS ->
                        List.of(all.stream()
                                .flatMap(id -> Stream.ofNullable(
                                        dependencies.map.get().nodes().get(id)))
                                .filter(node -> node.role() == Node.Role.GATEWAY)
                                .findFirst()
                                .orElseThrow(() -> new IOException("no trusted host runs a gateway"))
                                .id());
                    case PREPARED, STORE_AUTHORITY, CREDENTIALS, RESEAL, BACKUP, DONE -> List.of();
                });
    }

    private synchronized boolean endStep() throws IOException {
        DrivenRenewal own = driven;
        if (own == null
                || own.renewal().hasFailed()
                || !(own.renewal().step() == RenewalStep.PREPARED || (awaited != null && awaited.isEmpty()))) {
            return false;
        }
        beginStep(own.with(own.renewal().advanced(dependencies.clock.millis())));
        return true;
    }

    private synchronized void beginStep(DrivenRenewal next) throws IOException {
        keep(next);
        awaited = null;
        problems.clear();
        LOG.info("the renewal of secrets is about to {}", next.renewal().step().words());
    }

    private synchronized void keep(DrivenRenewal next) throws IOException {
        next.save(dependencies.keys);
        driven = next;
    }

    private synchronized void forget() throws IOException {
        if (driven != null) {
            driven = null;
            awaited = null;
            dependencies.keys.destroy(DrivenRenewal.FILE);
        }
    }

    private synchronized @Nullable DrivenRenewal driven() {
        return driven;
    }

    private synchronized boolean isOpen() {
        return awaited != null;
    }

    private synchronized Renewal progress(String obstacle) {
        Renewal renewal = Objects.requireNonNull(driven).renewal();
        Set<NodeId> waiting = awaited == null ? Set.of() : awaited;
        String problem = Stream.concat(
                        Stream.of(renewal.problem(), obstacle),
                        waiting.stream().map(node -> problems.getOrDefault(node, "")))
                .filter(one -> !one.isEmpty())
                .findFirst()
                .orElse("");
        return renewal.with(
                renewal.members().stream()
                        .map(one -> new Member(one.node(), one.from(), one.fingerprint(), waiting.contains(one.node())))
                        .toList(),
                problem.substring(0, Math.min(problem.length(), MAX_PROBLEM)));
    }

    private void publish(Renewal renewal) throws MetadataUnavailableException, RefusedException {
        stored.update(last -> isSame(last, renewal) ? Optional.of(renewal) : last);
    }

    private static boolean isSame(Optional<Renewal> last, Renewal own) {
        return last.filter(one -> one.id().equals(own.id())).isPresent();
    }

    /** Notes a node's report, and returns its next step. The answer is empty while it has none. */
    public FollowResponse follow(RenewalCaller caller, FollowRequest request) throws IOException, CertificateException {
        NodeId node = caller.identity().node();
        DrivenRenewal seen = driven();
        Optional<Member> member =
                seen == null ? Optional.empty() : seen.renewal().member(node);
        if (seen == null || member.isEmpty() || !seen.renewal().id().equals(IdCodec.uuid(request.getId()))) {
            reported.raise();
            return NOTHING;
        }
        boolean isCertified = caller.isCertifiedBy(seen.authority());
        if (!isCertified && !caller.isAt(member.get().from())) {
            String address = caller.address().getHostAddress();
            note(
                    node,
                    "%s calls from %s instead of %s. If that is its own address, begin again and name its host as NAME=%2$s"
                            .formatted(label(node), address, member.get().from()));
            return NOTHING;
        }

        synchronized (this) {
            DrivenRenewal own = driven;
            if (own == null
                    || !own.renewal().id().equals(seen.renewal().id())
                    || own.renewal().hasFailed()) {
                return NOTHING;
            }
            RenewalStep step = own.renewal().step();
            boolean admitted = step.isAfter(RenewalStep.PRESENT)
                    ? isCertified
                    : step != RenewalStep.PREPARED && admit(own, node, newKey(request));
            if (!admitted || awaited == null || !awaited.contains(node)) {
                return NOTHING;
            }
            if (request.getFinished().equals(step.name()) && (isCertified || step == RenewalStep.TRUST)) {
                awaited.remove(node);
                if (awaited.isEmpty()) {
                    reported.raise();
                }
                return NOTHING;
            }
            note(node, request.getProblem().isEmpty() ? "" : label(node) + ": " + request.getProblem());
            FollowResponse answer = instruction(own, caller.identity(), request);
            verify(
                    answer.getClusterKey().isEmpty() || (isCertified && step.isAfter(RenewalStep.DISTRUST)),
                    "the new cluster key would reach a holder of the former authority");
            return answer;
        }
    }

    /** Whether this is the node's one new key. The first key is durable before it is certified. */
    private boolean admit(DrivenRenewal own, NodeId node, PublicKey key) throws IOException {
        Renewal renewal = own.renewal();
        String known = renewal.member(node).orElseThrow().fingerprint();
        String offered = NewNodeKey.fingerprint(key);
        if (known.isEmpty()) {
            keep(own.with(renewal.with(
                    renewal.members().stream()
                            .map(one -> one.node().equals(node) ? new Member(node, one.from(), offered, false) : one)
                            .toList(),
                    "")));
        } else if (!known.equals(offered)) {
            keep(own.with(renewal.failed("two processes at the address of " + label(node)
                    + " have claimed to be that node, so one may be an intruder's. Clean that host or leave it out")));
            reported.raise();
            return false;
        }
        return true;
    }

    private FollowResponse instruction(DrivenRenewal own, PeerIdentity node, FollowRequest request)
            throws CertificateException {
        RenewalStep step = own.renewal().step();
        FollowResponse.Builder answer = FollowResponse.newBuilder()
                .setStep(step.name())
                .setAuthority(ByteString.copyFrom(own.authority().certificate().getEncoded()));
        if (step == RenewalStep.PRESENT) {
            Node listed = dependencies.map.get().nodes().get(node.node());
            if (listed != null && listed.role() != node.role()) {
                throw new CertificateException(label(node.node()) + " has another role");
            }
            answer.setCertificate(ByteString.copyFrom(own.authority()
                    .issue(
                            newKey(request),
                            node,
                            request.getHostsList(),
                            dependencies.clock.now(),
                            CertificateAuthority.NODE_LIFE)
                    .getEncoded()));
        }
        if ((step == RenewalStep.SHARE_KEY || step == RenewalStep.USE_KEY) && node.role() != Node.Role.DATASERVER) {
            answer.setClusterKey(ByteString.copyFrom(
                    dependencies.clusterKey.get().with(own.key()).bytes()));
        }
        return answer.build();
    }

    private static PublicKey newKey(FollowRequest request) throws CertificateException {
        return CertificateRequest.publicKey(request.getCertificateRequest().toByteArray());
    }

    private synchronized void note(NodeId node, String problem) {
        problems.put(node, problem);
    }

    private String label(NodeId id) {
        Node node = dependencies.map.get().nodes().get(id);
        return node == null ? id.toString() : node.label();
    }
}

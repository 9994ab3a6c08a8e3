package io.coffer.metaserver.join;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.Buffers;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.CertificateRequest;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.HostPast;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.common.rpc.Reachability;
import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Admits hosts while {@code coffer recover} waits for their disks. There are no metadata to hold one-time tokens, so the host token itself admits
 * nodes, and they register when the cluster runs again. Thread-safe.
 */
public final class RecoveryAdmission implements Admissions {
    private final Seed seed;
    private final CertificateAuthority authority;
    private final JoinLine line;
    private final Supplier<Collection<Node>> present;
    private final WallClock clock;
    private final Map<Node.Role, Map<String, NodeId>> admitted = new EnumMap<>(Node.Role.class);

    private volatile boolean takesDisks = true;

    /** The refusal for a host that comes during the restore. */
    public static final class RestoringException extends CompletionException {
        private RestoringException() {
            super("'coffer recover' has stopped waiting for hosts, so this line works only when it has ended");
        }
    }

    /** @param present the dataservers that answer */
    public RecoveryAdmission(Seed seed, JoinLine line, Supplier<Collection<Node>> present, WallClock clock)
            throws IOException {
        this.seed = seed;
        this.authority = seed.openAuthority();
        this.line = line;
        this.present = present;
        this.clock = clock;
        for (Node.Role role : Node.Role.values()) {
            admitted.put(role, new ConcurrentHashMap<>());
        }
    }

    /** The nodes of a role that have got a certificate, by their names. */
    public Map<String, NodeId> admitted(Node.Role role) {
        return Objects.requireNonNull(admitted.get(role));
    }

    /** Disks that come after the survey are adopted by the recovered cluster. */
    public void endForDisks() {
        takesDisks = false;
    }

    private void requireOpen(boolean bringsDisks) {
        if (bringsDisks && !takesDisks) {
            throw new RestoringException();
        }
    }

    private void requireToken(String id, ByteBuffer secretHash) {
        if (!id.equals(line.token().id())
                || !MessageDigest.isEqual(
                        Buffers.bytes(secretHash), line.token().secretHash())) {
            throw NodeAdmission.refused(
                    Refusal.INVALID_TOKEN,
                    "the cluster is being recovered: use the line that 'coffer recover' has printed last");
        }
    }

    @Override
    public CompletableFuture<NodeAdmission.Admitted> join(NodeAdmission.Applicant applicant) {
        try {
            requireToken(applicant.tokenId(), applicant.secretHash());
            requireOpen(applicant.role() == Node.Role.DATASERVER);
            X509Certificate certificate = authority.issue(
                    CertificateRequest.publicKey(Buffers.bytes(applicant.request())),
                    new PeerIdentity(authority.cluster(), applicant.role(), applicant.node()),
                    applicant.hosts(),
                    clock.now(),
                    CertificateAuthority.NODE_LIFE);
            admitted(applicant.role()).put(applicant.name(), applicant.node());
            return CompletableFuture.completedFuture(new NodeAdmission.Admitted(
                    new NodeAdmission.Issued(certificate, authority.certificate()),
                    Optional.of(seed.openClusterKey()).filter(_ -> applicant.role() != Node.Role.DATASERVER)));
        } catch (CertificateException | CompletionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<HostCheck> check(HostAdmission.Host host, List<HostPort> addresses) {
        return CompletableFuture.completedFuture(host).thenCompose(_ -> {
            requireToken(host.tokenId(), host.secretHash());
            requireOpen(!host.past().formerNodes().isEmpty());
            Collection<Node> here = present.get();
            if (here.stream()
                    .anyMatch(node -> FormerHost.isOf(node, host.name())
                            && !host.past().members().contains(node.id()))) {
                throw NodeAdmission.refused(
                        Refusal.INVALID_ARGUMENT,
                        "a host called '" + host.name() + "' is there already: give this one another --name");
            }
            HostCheck.Return back = back(
                    seed,
                    host.name(),
                    host.past(),
                    node -> here.stream().noneMatch(other -> other.name().equals(node.name())));
            return Reachability.problems(addresses)
                    .thenApply(problems -> new HostCheck(
                            clock.millis(),
                            admitted(Node.Role.METASERVER).size() + 1 < GroupSize.FOR_TWO_LOSSES,
                            line.metaservers(),
                            List.of(),
                            List.of(),
                            problems,
                            seed.shared().addresses().stream()
                                    .map(SharedAddress::address)
                                    .toList(),
                            seed.shared().name(),
                            List.of(),
                            back));
        });
    }

    /** The place of a host in the cluster that a seed describes. */
    public static HostCheck.Return back(Seed seed, String name, HostPast past, Predicate<Node> isAbsent) {
        HostAdmission.Host host = new HostAdmission.Host(Invitation.RECOVERY_ID, ByteBuffer.allocate(0), name, past);
        try {
            return FormerHost.answer(
                    host,
                    FormerHost.find(seed.map(), host, isAbsent),
                    seed.openAuthority().cluster(),
                    true,
                    seed.hosts(),
                    true,
                    seed.metaservers());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public CompletableFuture<Node.Role> exchange(
            HostAdmission.Host host, ByteBuffer newSecretHash, Node.Role role, boolean metaserverIfNeeded) {
        return CompletableFuture.failedFuture(NodeAdmission.refused(
                Refusal.INVALID_ARGUMENT,
                "the cluster is being recovered: install the release of 'coffer recover' on this host"));
    }
}

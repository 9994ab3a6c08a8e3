package io.coffer.metaserver.join;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues the certificates that all gateways present for the shared name and addresses. Clients may pin them, so a new name or address gets its own,
 * and none is replaced. It also keeps the constrained certificate of the authority in step with the names that gateways present. Thread-safe.
 */
public final class SharedCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(SharedCertificate.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final TimedCalls<MetadataUnavailableException> calls;
    private final Supplier<ClusterMap> map;
    private final LiveClusterKey key;
    private final WallClock clock;
    private final SecureRandom random;

    public SharedCertificate(
            MetadataClient metadata,
            Supplier<ClusterMap> map,
            LiveClusterKey key,
            WallClock clock,
            SecureRandom random) {
        this.calls = TimedCalls.of(metadata, clock, random, TIMEOUT);
        this.map = map;
        this.key = key;
        this.clock = clock;
        this.random = random;
    }

    /** @param leads whether this metaserver leads the system group */
    public Job job(BooleanSupplier leads) {
        return Job.every(JobKind.SHARED_CERTIFICATE, INTERVAL, this::issue)
                .forLeaderOf(() -> leads.getAsBoolean() ? List.of(GroupId.SYSTEM) : List.of())
                .watching(Changes.Kind.SETTINGS);
    }

    void issue() throws MetadataUnavailableException, RefusedException, GeneralSecurityException, IOException {
        SharedAddresses shared = SharedAddresses.stored(calls).read().value();
        List<String> subjects = shared.hosts().stream()
                .flatMap(host -> shared.subjectsOf(host).stream())
                .toList();
        if (calls.query(new ClusterQuery.GetClusterId()).version() < KnownVersions.RELEASE_0_6) {
            // Gateways of the previous release present only the combined certificate.
            cover(ValueNames.SHARED_CERTIFICATE, subjects);
            return;
        }
        List<String> combined = subjectsIn(ValueNames.SHARED_CERTIFICATE, read(ValueNames.SHARED_CERTIFICATE));
        for (String host : shared.hosts()) {
            if (!combined.contains(host)) {
                cover(ValueNames.SHARED_HOST_CERTIFICATE + host, shared.subjectsOf(host));
            }
        }
        Stream<String> gateways = map.get().nodes().values().stream()
                .filter(node ->
                        node.role() == Node.Role.GATEWAY && !node.address().isEmpty())
                .map(node -> HostPort.parse(node.address()).host());
        // A client refuses a certificate unless all its subjects are permitted, even those that are no longer in use.
        constrain(Stream.of(combined.stream(), subjects.stream(), gateways)
                .flatMap(hosts -> hosts)
                .distinct()
                .toList());
    }

    /** Issues the certificate in a named value, unless the stored one has all subjects. */
    private void cover(String name, List<String> subjects)
            throws MetadataUnavailableException, RefusedException, GeneralSecurityException, IOException {
        NamedValue.Stored<ByteBuffer> known = read(name);
        if (subjectsIn(name, known).containsAll(subjects)) {
            return;
        }
        byte[] issued = authority().issueShared(subjects, clock.now());
        if (NamedValue.ofBytes(calls, name)
                .replace(known.revision(), key.sealer(random).seal(name, issued))) {
            LOG.info("issued the shared certificate for {}", String.join(", ", subjects));
        }
    }

    private NamedValue.Stored<ByteBuffer> read(String name) throws MetadataUnavailableException {
        return NamedValue.ofBytes(calls, name).read();
    }

    private List<String> subjectsIn(String name, NamedValue.Stored<ByteBuffer> stored)
            throws GeneralSecurityException, IOException {
        return stored.revision() == 0
                ? List.of()
                : CertificateAuthority.hostsOf(key.sealer(random).open(name, stored.value()));
    }

    private void constrain(List<String> hosts)
            throws MetadataUnavailableException, RefusedException, GeneralSecurityException, IOException {
        NamedValue<String, MetadataUnavailableException> value =
                NamedValue.ofText(calls, ValueNames.CONSTRAINED_AUTHORITY);
        NamedValue.Stored<String> known = value.read();
        boolean isCurrent =
                known.revision() == 0 ? hosts.isEmpty() : CertificateAuthority.isConstrainedTo(known.value(), hosts);
        if (!isCurrent && value.replace(known.revision(), authority().constrainedTo(hosts))) {
            LOG.info("issued the constrained certificate of the authority for {}", String.join(", ", hosts));
        }
    }

    private CertificateAuthority authority() throws MetadataUnavailableException {
        return AuthorityDocument.open(
                NamedValue.ofBytes(calls, ValueNames.AUTHORITY).read().value(), key.get(), random);
    }
}

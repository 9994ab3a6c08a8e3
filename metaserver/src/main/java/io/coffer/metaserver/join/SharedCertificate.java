package io.coffer.metaserver.join;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues the one certificate that all gateways present for the shared name and addresses. Clients may pin it, so it is replaced only when it lacks one of
 * them. Thread-safe.
 */
public final class SharedCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(SharedCertificate.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final TimedCalls<MetadataUnavailableException> calls;
    private final ClusterKey key;
    private final WallClock clock;
    private final SecureRandom random;

    public SharedCertificate(MetadataClient metadata, ClusterKey key, WallClock clock, SecureRandom random) {
        this.calls = TimedCalls.of(metadata, clock, random, TIMEOUT);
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
        List<String> hosts = SharedAddresses.stored(calls).read().value().certificateHosts();
        if (hosts.isEmpty()) {
            return;
        }
        Sealer sealer = key.sealer(random);
        NamedValue<ByteBuffer, MetadataUnavailableException> value =
                NamedValue.ofBytes(calls, ValueNames.SHARED_CERTIFICATE);
        NamedValue.Stored<ByteBuffer> known = value.read();
        if (known.revision() > 0
                && CertificateAuthority.covers(sealer.open(ValueNames.SHARED_CERTIFICATE, known.value()), hosts)) {
            return;
        }
        ByteBuffer authority =
                NamedValue.ofBytes(calls, ValueNames.AUTHORITY).read().value();
        byte[] issued = AuthorityDocument.open(authority, key, random).issueShared(hosts, clock.now());
        if (value.replace(known.revision(), sealer.seal(ValueNames.SHARED_CERTIFICATE, issued))) {
            LOG.info("issued the shared certificate for {}", String.join(", ", hosts));
        }
    }
}

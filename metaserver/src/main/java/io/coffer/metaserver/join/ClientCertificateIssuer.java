package io.coffer.metaserver.join;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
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
import io.coffer.common.renewal.Renewal;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.WallClock;
import io.coffer.common.trust.ClientTrust;
import io.coffer.metaserver.state.StateLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues the certificates that gateways present to clients: one for each gateway's host, for the shared name, and for each shared address. Clients may pin the
 * shared ones, so only a switch replaces those. Until then the former authority signs them, if there is one. It also keeps the roots in {@link ClientTrust} in step with the
 * hosts. Thread-safe.
 */
public final class ClientCertificateIssuer {
    private static final Logger LOG = LoggerFactory.getLogger(ClientCertificateIssuer.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** The time before the former authority's expiry at which the leader switches by itself. */
    private static final Duration LAST_SWITCH = Duration.ofDays(30);

    /** The certificate of a gateway's host lasts as long as that of a node, because macOS refuses one of more than 825 days. */
    private static final Duration RENEWED_BEFORE = CertificateAuthority.NODE_LIFE.dividedBy(3);

    /** The most that roots may fill of their value. The remainder is for the first line, which grows at a switch. */
    private static final int MAX_TRUST_BYTES = StateLimits.MAX_DOCUMENT_BYTES - 100;

    /** One authority leaves room for its successor, so that a renewal can always replace it. */
    private static final int MAX_AUTHORITY_BYTES = MAX_TRUST_BYTES / 4 * 3;

    private final TimedCalls<MetadataUnavailableException> calls;
    private final NamedValue<ClientTrust, MetadataUnavailableException> trust;
    private final Supplier<ClusterMap> map;
    private final LiveClusterKey key;
    private final Sealer sealer;
    private final WallClock clock;
    private final SecureRandom random;

    /** Whether the last pass has found no room for a root. */
    private volatile boolean isFull;

    /** @param signer the former authority during an overlap, and otherwise the present one */
    private record Authorities(CertificateAuthority signer, CertificateAuthority present, long formerRevision) {
        List<X509Certificate> certificates() {
            return Stream.of(signer.certificate(), present.certificate())
                    .distinct()
                    .toList();
        }
    }

    public ClientCertificateIssuer(
            MetadataClient metadata,
            Supplier<ClusterMap> map,
            LiveClusterKey key,
            WallClock clock,
            SecureRandom random) {
        this.calls = TimedCalls.of(metadata, clock, random, TIMEOUT);
        this.trust = ClientTrust.stored(calls);
        this.map = map;
        this.key = key;
        this.sealer = key.sealer(random);
        this.clock = clock;
        this.random = random;
    }

    /** @param leads whether this metaserver leads the system group */
    public Job job(BooleanSupplier leads) {
        return Job.every(JobKind.SHARED_CERTIFICATE, INTERVAL, this::issueForAll)
                .forLeaderOf(() -> leads.getAsBoolean() ? List.of(GroupId.SYSTEM) : List.of())
                .watching(Changes.Kind.SETTINGS);
    }

    /** Like {@link #issue}, but then fails if a host is left without a root. */
    void issueForAll() throws MetadataUnavailableException, RefusedException, GeneralSecurityException, IOException {
        issue();
        if (isFull) {
            throw new IOException("there is no room for the root of a new host: renew the secrets and switch the"
                    + " certificates, which merges the roots");
        }
    }

    /** Returns when every gateway on the map and every shared host has its certificate, and a root if there is room. Any metaserver may call it. */
    public void issue() throws MetadataUnavailableException, RefusedException, GeneralSecurityException, IOException {
        SharedAddresses shared = SharedAddresses.stored(calls).read().value();
        if (calls.query(new ClusterQuery.GetClusterId()).version() < KnownVersions.RELEASE_0_6) {
            // Gateways of the previous release present only the combined certificate.
            List<String> all = shared.hosts().stream()
                    .flatMap(host -> shared.subjectsOf(host).stream())
                    .toList();
            if (!all.isEmpty()) {
                cover(ValueNames.SHARED_CERTIFICATE, all, authorities().signer());
            }
            return;
        }
        Map<String, List<String>> wanted = ClientTrust.certificates(shared, map.get());
        switchIfDue();
        trust.update(known -> permitting(known, List.copyOf(wanted.values()))
                .keepingCombined(known.keepsCombined() || hasCombined()));
        Authorities authorities = authorities();
        for (Map.Entry<String, List<String>> one : wanted.entrySet()) {
            cover(one.getKey(), one.getValue(), authorities.signer());
        }
        dropCombinedIfDue(authorities.signer());
        // The former roots go last, so that the command for a switch sees their end only when all certificates are new.
        trust.update(known -> authorities.certificates().equals(authorities().certificates())
                ? withoutOthers(known, authorities).keepingCombined(hasCombined())
                : known);
    }

    private boolean hasCombined() throws MetadataUnavailableException {
        return read(ValueNames.SHARED_CERTIFICATE).value().hasRemaining();
    }

    /** The shared certificate of release 0.5.0 stays until a switch, because clients may have pinned it. */
    private void dropCombinedIfDue(CertificateAuthority signer)
            throws MetadataUnavailableException, RefusedException, GeneralSecurityException, IOException {
        NamedValue.Stored<ByteBuffer> combined = read(ValueNames.SHARED_CERTIFICATE);
        if (combined.value().hasRemaining()
                && (isSwitchWanted() || !covers(ValueNames.SHARED_CERTIFICATE, combined.value(), List.of(), signer))) {
            var _ = NamedValue.ofBytes(calls, ValueNames.SHARED_CERTIFICATE)
                    .replace(combined.revision(), ByteBuffer.allocate(0));
        }
    }

    private boolean isSwitchWanted() throws MetadataUnavailableException {
        return trust.read().value().switchWanted()
                && Renewal.stored(calls)
                        .read()
                        .value()
                        .filter(Renewal::isRunning)
                        .isEmpty();
    }

    /** Drops the former authority with its key, if the operator has asked for that or it is about to expire. */
    private void switchIfDue() throws MetadataUnavailableException, RefusedException {
        Authorities authorities = authorities();
        if (authorities.certificates().size() == 1) {
            return;
        }
        Instant expiry = authorities.signer().certificate().getNotAfter().toInstant();
        boolean isDue = clock.now().plus(LAST_SWITCH).isAfter(expiry) || isSwitchWanted();
        if (isDue
                && NamedValue.ofBytes(calls, ValueNames.FORMER_AUTHORITY)
                        .replace(authorities.formerRevision(), ByteBuffer.allocate(0))) {
            LOG.info("dropped the former authority, so clients get certificates of the new one");
        }
    }

    /** Gives both authorities roots for all hosts. One that a switch has dropped keeps its place and its roots. */
    private ClientTrust permitting(ClientTrust known, List<List<String>> hosts)
            throws MetadataUnavailableException, IOException {
        List<X509Certificate> used = authorities().certificates();
        List<ConstrainedAuthority> next = new ArrayList<>(known.authorities());
        next.removeIf(one -> used.contains(one.certificate()));
        int first = next.size();
        for (X509Certificate certificate : used) {
            next.add(known.authorities().stream()
                    .filter(one -> one.certificate().equals(certificate))
                    .findFirst()
                    .orElse(new ConstrainedAuthority(certificate, List.of())));
        }
        boolean lacksRoom = false;
        // The successor gets the room first, because a switch needs its roots.
        for (int at = next.size() - 1; at >= first; at--) {
            ConstrainedAuthority before = next.get(at);
            try {
                next.set(at, before.permitting(hosts, random));
            } catch (GeneralSecurityException e) {
                throw new IOException("can't issue a root for clients", e);
            }
            if (!next.get(at).equals(before)
                    && (bytesOf(List.of(next.get(at))) > MAX_AUTHORITY_BYTES || bytesOf(next) > MAX_TRUST_BYTES)) {
                next.set(at, before);
                lacksRoom = true;
            }
        }
        isFull = lacksRoom;
        return known.with(next);
    }

    private static int bytesOf(List<ConstrainedAuthority> authorities) {
        return ClientTrust.NONE.with(authorities).encode().remaining();
    }

    private static ClientTrust withoutOthers(ClientTrust known, Authorities authorities) {
        return known.with(known.authorities().stream()
                .filter(one -> authorities.certificates().contains(one.certificate()))
                .toList());
    }

    /** Issues the certificate in a named value, unless the stored one comes from the signer and has all hosts. */
    private void cover(String name, List<String> hosts, CertificateAuthority signer)
            throws MetadataUnavailableException, RefusedException, GeneralSecurityException, IOException {
        NamedValue.Stored<ByteBuffer> known = read(name);
        if (covers(name, known.value(), hosts, signer)) {
            return;
        }
        // The given signer may be outdated. One that is read after the value cannot undo a switch.
        CertificateAuthority current = authorities().signer();
        if (covers(name, known.value(), hosts, current)) {
            return;
        }
        byte[] issued = name.startsWith(ValueNames.GATEWAY_CERTIFICATE)
                ? current.issueShared(hosts, clock.now(), CertificateAuthority.NODE_LIFE)
                : current.issueShared(hosts, clock.now());
        if (NamedValue.ofBytes(calls, name).replace(known.revision(), sealer.seal(name, issued))) {
            LOG.info("issued the certificate for clients of {}", String.join(", ", hosts));
        } else {
            cover(name, hosts, current);
        }
    }

    private boolean covers(String name, ByteBuffer sealed, List<String> hosts, CertificateAuthority signer)
            throws GeneralSecurityException, IOException {
        if (!sealed.hasRemaining()) {
            return false;
        }
        byte[] issued = sealer.open(name, sealed);
        X509Certificate certificate = CertificateAuthority.certificateOf(issued);
        Instant end = certificate.getNotAfter().toInstant();
        boolean endsSoon = clock.now().plus(RENEWED_BEFORE).isAfter(end)
                && end.isBefore(signer.certificate().getNotAfter().toInstant());
        // The name of any other value tells its hosts.
        return !endsSoon
                && CertificateAuthority.isSigned(certificate, signer.certificate())
                && (!name.equals(ValueNames.SHARED_CERTIFICATE)
                        || CertificateAuthority.hostsOf(issued).containsAll(hosts));
    }

    /** Seals both authorities and the certificates in use with the sealing version of the cluster key. Repeating it changes nothing. */
    public void reseal() throws MetadataUnavailableException, RefusedException, GeneralSecurityException {
        reseal(ValueNames.AUTHORITY, AuthorityDocument.SEALED_OF);
        reseal(ValueNames.FORMER_AUTHORITY, AuthorityDocument.SEALED_OF);
        reseal(ValueNames.SHARED_CERTIFICATE, ValueNames.SHARED_CERTIFICATE);
        for (String name : ClientTrust.certificates(
                        SharedAddresses.stored(calls).read().value(), map.get())
                .keySet()) {
            reseal(name, name);
        }
    }

    private void reseal(String name, String owner)
            throws MetadataUnavailableException, RefusedException, GeneralSecurityException {
        NamedValue.ofBytes(calls, name)
                .update(stored -> !stored.hasRemaining() || isCurrent(owner, stored)
                        ? stored
                        : sealer.seal(owner, sealer.open(owner, stored)));
    }

    private boolean isCurrent(String owner, ByteBuffer sealed) {
        try {
            sealer.withoutFormerVersions().open(owner, sealed);
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** A replacement stores the former authority first, so this order never takes the new one for the signer too early. */
    private Authorities authorities() throws MetadataUnavailableException {
        CertificateAuthority present =
                AuthorityDocument.open(read(ValueNames.AUTHORITY).value(), key.get(), random);
        NamedValue.Stored<ByteBuffer> former = read(ValueNames.FORMER_AUTHORITY);
        return new Authorities(
                former.value().hasRemaining() ? AuthorityDocument.open(former.value(), key.get(), random) : present,
                present,
                former.revision());
    }

    private NamedValue.Stored<ByteBuffer> read(String name) throws MetadataUnavailableException {
        return NamedValue.ofBytes(calls, name).read();
    }
}

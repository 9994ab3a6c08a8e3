package io.coffer.common.trust;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.seal.ClusterKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The public facts by which clients recognise a store. A renewal leaves them alone, and a <em>switch</em> ends the overlap that follows it. Layout:
 * {@code docs/internals/formats/client-trust.md}.
 *
 * @param authorities the one that signs the certificates for clients, followed by its successor during an overlap; empty on a single node
 * @param keepsCombined whether gateways still present the one shared certificate of release 0.5.0, which clients may have pinned and no root verifies
 * @param switchWanted whether the leader is asked to end the overlap of the authorities
 * @param keyPosition the position of the version of the cluster key from which the default host keys of SFTP follow
 * @param keyMillis the time at which that position last changed, before which self-signed certificates are outdated; 0 if it never has
 */
public record ClientTrust(
        List<ConstrainedAuthority> authorities,
        boolean keepsCombined,
        boolean switchWanted,
        int keyPosition,
        long keyMillis) {
    public static final ClientTrust NONE = new ClientTrust(List.of(), false, false, 0, 0);

    public ClientTrust {
        authorities = List.copyOf(authorities);
    }

    public static <X extends Exception> NamedValue<ClientTrust, X> stored(SystemGroupCalls<X> calls) {
        return new NamedValue<>(calls, ValueNames.CLIENT_TRUST, NONE, ClientTrust::decode, ClientTrust::encode);
    }

    /** The hosts of each certificate that a cluster issues for clients, by the name of its value. */
    public static Map<String, List<String>> certificates(SharedAddresses shared, ClusterMap map) {
        Map<String, List<String>> all = new TreeMap<>();
        shared.hosts().forEach(host -> all.put(ValueNames.SHARED_HOST_CERTIFICATE + host, shared.subjectsOf(host)));
        map.nodes().values().stream()
                .filter(node ->
                        node.role() == Node.Role.GATEWAY && !node.address().isEmpty())
                .map(node -> HostPort.parse(node.address()).host())
                .forEach(host -> all.put(ValueNames.GATEWAY_CERTIFICATE + host, List.of(host)));
        return all;
    }

    /** The content of {@code ca.pem}; empty on a single node, and until the leader has issued a root. */
    public String roots() {
        return ConstrainedAuthority.pem(Stream.concat(
                        authorities.stream().flatMap(one -> one.roots().stream()),
                        authorities.stream().limit(keepsCombined ? 1 : 0).map(ConstrainedAuthority::certificate))
                .toList());
    }

    /** Appends the chain to a key and its certificate. Empty if no root verifies that certificate. */
    public Optional<byte[]> withChain(byte[] issued) throws GeneralSecurityException, IOException {
        for (ConstrainedAuthority authority : authorities) {
            Optional<byte[]> complete = authority.withChain(issued);
            if (complete.isPresent()) {
                return complete;
            }
        }
        return Optional.empty();
    }

    public boolean hasFormerAuthority() {
        return authorities.size() > 1;
    }

    /** Whether a switch has certificates of the cluster to replace. */
    public boolean hasFormerCertificates() {
        return hasFormerAuthority() || keepsCombined;
    }

    /** Whether the host keys and self-signed certificates are older than the last renewal of the cluster key. */
    public boolean hasFormerKeys(ClusterKey key) {
        return keyPosition != sealingPosition(key);
    }

    public boolean awaitsSwitch(ClusterKey key) {
        return hasFormerAuthority() || hasFormerKeys(key);
    }

    /** The version of the cluster key for the host keys. */
    public ClusterKey versionIn(ClusterKey key) {
        return key.versions().get(Math.min(keyPosition, sealingPosition(key)));
    }

    private static int sealingPosition(ClusterKey key) {
        return key.versions().indexOf(key.sealing());
    }

    /** Changes the keys at once, and asks the leader to change the authority. */
    public ClientTrust switching(ClusterKey key, long nowMillis) {
        return new ClientTrust(
                authorities,
                keepsCombined,
                hasFormerCertificates(),
                sealingPosition(key),
                hasFormerKeys(key) ? nowMillis : keyMillis);
    }

    /**
     * Returns a copy with these authorities. A pending request for a switch is cleared if an authority was added or
     * removed.
     */
    public ClientTrust with(List<ConstrainedAuthority> next) {
        boolean same = certificatesOf(next).equals(certificatesOf(authorities));
        return new ClientTrust(next, keepsCombined, switchWanted && same, keyPosition, keyMillis);
    }

    public ClientTrust keepingCombined(boolean keeps) {
        return new ClientTrust(
                authorities, keeps, switchWanted && (keeps || hasFormerAuthority()), keyPosition, keyMillis);
    }

    private static List<X509Certificate> certificatesOf(List<ConstrainedAuthority> authorities) {
        return authorities.stream().map(ConstrainedAuthority::certificate).toList();
    }

    public ByteBuffer encode() {
        StringBuilder text =
                new StringBuilder(switchWanted + "\t" + keyPosition + "\t" + keyMillis + "\t" + keepsCombined + "\n");
        for (ConstrainedAuthority authority : authorities) {
            text.append(text(authority.certificate()));
            for (ConstrainedAuthority.Grant grant : authority.grants()) {
                for (X509Certificate one :
                        List.of(grant.intermediate(), grant.guard(), grant.bypass(), grant.barrier(), grant.root())) {
                    text.append('\t').append(text(one));
                }
            }
            text.append('\n');
        }
        return StandardCharsets.US_ASCII.encode(text.toString());
    }

    public static ClientTrust decode(ByteBuffer bytes) {
        try {
            List<String[]> lines = StandardCharsets.US_ASCII
                    .decode(bytes.duplicate())
                    .toString()
                    .lines()
                    .map(line -> line.split("\t", -1))
                    .toList();
            String[] head = lines.get(0);
            List<ConstrainedAuthority> authorities = new ArrayList<>();
            for (String[] fields : lines.subList(1, lines.size())) {
                List<ConstrainedAuthority.Grant> grants = new ArrayList<>();
                for (int at = 1; at < fields.length; at += 5) {
                    grants.add(new ConstrainedAuthority.Grant(
                            certificate(fields[at]),
                            certificate(fields[at + 1]),
                            certificate(fields[at + 2]),
                            certificate(fields[at + 3]),
                            certificate(fields[at + 4])));
                }
                authorities.add(new ConstrainedAuthority(certificate(fields[0]), grants));
            }
            return new ClientTrust(
                    authorities,
                    Boolean.parseBoolean(head[3]),
                    Boolean.parseBoolean(head[0]),
                    Integer.parseUnsignedInt(head[1]),
                    Long.parseLong(head[2]));
        } catch (CertificateException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the stored value " + ValueNames.CLIENT_TRUST + " is damaged", e);
        }
    }

    private static String text(X509Certificate certificate) {
        try {
            return Base64.getEncoder().encodeToString(certificate.getEncoded());
        } catch (CertificateException e) {
            throw new IllegalStateException("a parsed certificate can be encoded", e);
        }
    }

    private static X509Certificate certificate(String text) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(Base64.getDecoder().decode(text)));
    }
}

package io.coffer.gateway.api.admin.setup;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.trust.ClientTrust;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The routes for the roots that clients trust, and for the switch that follows a renewal. */
public record AuthorityRoutes(AdminDependencies dependencies, Sealer sealer, BooleanSupplier isCluster) {
    public record Roots(
            @Meaning("In PEM. During an overlap, it has the roots of both authorities.")
            String certificate) {}

    public record CertificateSwitch(
            @Meaning("Whether the certificates of the cluster's authority change.")
            boolean authority,

            @Meaning("Whether the default host keys of SFTP and self-signed certificates change.")
            boolean keys) {}

    public record CertificatePins(
            @Meaning("Whether clients still see certificates that a switch replaces.")
            boolean overlap,

            List<CertificatePin> pins) {}

    public record CertificatePin(
            String host,
            @Meaning("The fingerprint for Proxmox.") String sha256,
            @Meaning("The thumbprint for Veeam.") String sha1) {}

    public List<Route> routes() {
        return List.of(
                Route.route(
                                "GetConstrainedAuthority",
                                "GET constrained-authority",
                                Access.SIGNED,
                                "Returns the roots for clients, which vouch only for the cluster's domains and addresses.")
                        .answers(Roots.class, _ -> show()),
                Route.route(
                                "GetCertificatePins",
                                "GET certificates/pins",
                                Access.READ_ONLY,
                                "Returns the fingerprints of the certificates that the cluster has issued for its shared name and addresses.")
                        .answers(CertificatePins.class, _ -> pins()),
                Route.route(
                                "SwitchCertificates",
                                "POST certificates/switch",
                                Access.FULL,
                                "Replaces the certificates and host keys from before a renewal within seconds. 409 RenewalRunning until that has ended.")
                        .answers(CertificateSwitch.class, this::switchOver));
    }

    /** The roots in PEM; empty until a metaserver has issued one. */
    static String stored(MetadataService metadata) throws RequestException {
        return ClientTrust.stored(metadata).read().value().roots();
    }

    private Roots show() throws AdminException, RequestException {
        if (!isCluster.getAsBoolean()) {
            throw AdminException.invalid("a single node has no authority; give clients its keys/certificate.pem");
        }
        if (!dependencies.metadata().hasReached(KnownVersions.RELEASE_0_6)) {
            throw new RequestException(RequestError.UPGRADE_UNFINISHED);
        }
        ClientTrust trust = ClientTrust.stored(dependencies.metadata()).read().value();
        if (trust.roots().isEmpty() || trust.authorities().getLast().roots().isEmpty()) {
            throw new AdminException(
                    409,
                    "NotIssuedYet",
                    "the certificate is issued seconds after the first gateway starts, or after a renewal; try again");
        }
        return new Roots(trust.roots());
    }

    private CertificateSwitch switchOver(AdminRequest request)
            throws AdminException, RequestException, RefusedException {
        NamedValue<ClientTrust, RequestException> value = ClientTrust.stored(dependencies.metadata());
        ClientTrust before = value.read().value();
        requireNoRenewal();
        ClusterKey key = sealer.key();
        if (before.awaitsSwitch(key) || before.keepsCombined()) {
            request.check().protectUnlessOnHost(Act.CHANGE_ENDPOINT, "the certificates for clients");
            value.update(now -> {
                requireNoRenewal();
                return now.switching(key, dependencies.clock().millis());
            });
        }
        return new CertificateSwitch(before.hasFormerCertificates(), before.hasFormerKeys(key));
    }

    private void requireNoRenewal() throws AdminException, RequestException {
        if (Renewal.stored(dependencies.metadata())
                .read()
                .value()
                .filter(Renewal::isRunning)
                .isPresent()) {
            throw new AdminException(
                    409,
                    "RenewalRunning",
                    "a renewal is under way: switch when 'coffer admin secrets status' shows its end");
        }
    }

    private CertificatePins pins() throws RequestException {
        MetadataService metadata = dependencies.metadata();
        boolean overlap = ClientTrust.stored(metadata).read().value().hasFormerCertificates();
        List<CertificatePin> pins = new ArrayList<>();
        SharedAddresses shared = SharedAddresses.stored(metadata).read().value();
        for (String name : ClientTrust.certificates(shared, ClusterMap.EMPTY).keySet()) {
            ByteBuffer sealed = NamedValue.ofBytes(metadata, name).read().value();
            if (sealed.hasRemaining()) {
                pins.add(pin(name, sealed));
            }
        }
        return new CertificatePins(overlap, pins);
    }

    private CertificatePin pin(String name, ByteBuffer sealed) {
        try {
            X509Certificate certificate = CertificateAuthority.certificateOf(sealer.open(name, sealed));
            return new CertificatePin(
                    name.substring(name.indexOf('/') + 1),
                    ProgramLines.fingerprint(certificate),
                    ProgramLines.thumbprint(certificate));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the stored value " + name + " is damaged", e);
        }
    }
}

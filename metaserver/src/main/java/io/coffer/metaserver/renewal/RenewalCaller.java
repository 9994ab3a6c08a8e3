package io.coffer.metaserver.renewal;

import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.PeerIdentity;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;

/**
 * The facts that a connection proves about a node that calls the driver.
 *
 * @param certificate the one with which it has connected
 */
public record RenewalCaller(PeerIdentity identity, X509Certificate certificate, InetAddress address) {

    boolean isCertifiedBy(CertificateAuthority authority) {
        try {
            certificate.verify(authority.certificate().getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** All loopback addresses are one machine. An empty host stands for any. */
    boolean isAt(String host) {
        try {
            return host.isEmpty()
                    || Arrays.stream(InetAddress.getAllByName(host))
                            .anyMatch(one ->
                                    one.equals(address) || (one.isLoopbackAddress() && address.isLoopbackAddress()));
        } catch (UnknownHostException e) {
            return false;
        }
    }
}

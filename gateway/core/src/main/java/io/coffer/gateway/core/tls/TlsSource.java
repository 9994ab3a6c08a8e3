package io.coffer.gateway.core.tls;

import java.io.IOException;
import java.util.List;

/** Supplies a server's certificate and key. It is polled, because they may be renewed. */
@FunctionalInterface
public interface TlsSource {
    /** Returns the default certificate, used unless another one matches the requested host name. */
    TlsIdentity identity() throws IOException;

    /** The other certificates. If this fails, the server keeps those that it has. */
    default List<HostCertificate> others() throws IOException {
        return List.of();
    }

    /** Whether commands on this host call the server by this name. They trust no installed certificate, so they get none. It never blocks. */
    default boolean isOwnName(String host) {
        return false;
    }

    /** A number that changes when the server should ask again at once. It is read often, and never blocks. */
    default long revision() {
        return 0;
    }
}

package io.coffer.gateway.core.http;

import java.io.IOException;
import java.util.List;

/** Where a server finds its certificate and key. It is asked again now and then, as they may have been renewed. */
@FunctionalInterface
public interface TlsSource {
    /** What clients are shown unless another certificate is for the host name that they ask for. */
    TlsIdentity identity() throws IOException;

    /** The other certificates. If this fails, the server keeps those that it has. */
    default List<HostCertificate> others() throws IOException {
        return List.of();
    }

    /** A number that changes when the server should ask again at once. It is read often, and never blocks. */
    default long revision() {
        return 0;
    }
}

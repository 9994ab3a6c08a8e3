package io.coffer.gateway.core.tls;

import org.jspecify.annotations.Nullable;

/**
 * A certificate that is presented to clients that ask for one of its host names.
 *
 * @param label its name in logs and metrics, which a renewed certificate inherits
 * @param onlyFor the only host name for which it may be presented; null for all its names
 */
public record HostCertificate(String label, @Nullable String onlyFor, TlsSource source) {
    /** The beginning of the labels of the certificates of the shared name and addresses, which yield to the operator's own. */
    public static final String SHARED = "shared address";

    /** The beginning of the labels of the certificates that an operator has installed for all hosts. */
    public static final String INSTALLED = "installed ";

    public static boolean isInstalled(String label) {
        return label.startsWith(INSTALLED);
    }

    public static boolean isShared(String label) {
        return label.startsWith(SHARED);
    }
}

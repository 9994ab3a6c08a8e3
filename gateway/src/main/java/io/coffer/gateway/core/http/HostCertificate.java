package io.coffer.gateway.core.http;

import org.jspecify.annotations.Nullable;

/**
 * A certificate that is shown to clients that ask for one of its names.
 *
 * @param label what logs and metrics call it; a renewed certificate has the label of the one that it replaces
 * @param onlyFor the one host name for which it may be shown; null for all names in it
 */
public record HostCertificate(String label, @Nullable String onlyFor, TlsSource source) {}

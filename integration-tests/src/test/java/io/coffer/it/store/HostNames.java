package io.coffer.it.store;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.apache.hc.client5.http.DnsResolver;

/** Takes the place of DNS for a client of the SDK. */
@FunctionalInterface
public interface HostNames extends DnsResolver {
    @Override
    InetAddress[] resolve(String host) throws UnknownHostException;

    @Override
    default String resolveCanonicalHostname(String host) {
        return host;
    }
}

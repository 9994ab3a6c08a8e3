package io.coffer.common.rpc;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.config.HostPort;
import io.coffer.proto.rpc.JoinGrpc;
import io.coffer.proto.rpc.JoinMessages.CheckHostRequest;
import io.grpc.StatusRuntimeException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Finds the authorities that metaservers show. It ends each handshake before anything is sent. Anybody can show any certificate, so only the
 * fingerprint of a token makes a result trustworthy.
 */
public final class AuthorityProbe extends X509ExtendedTrustManager {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int AT_ONCE = 32;

    private final Consumer<X509Certificate> found;

    private AuthorityProbe(Consumer<X509Certificate> found) {
        this.found = found;
    }

    /** Leaves out the addresses at which nothing answers. */
    public static Map<HostPort, X509Certificate> at(List<HostPort> metaservers) {
        Map<HostPort, X509Certificate> shown = new ConcurrentHashMap<>();
        Parallel.forEach("probe", AT_ONCE, metaservers, address -> {
            AuthorityProbe probe = new AuthorityProbe(authority -> shown.put(address, authority));
            try (ShortChannel channel = ShortChannel.open(address, ClusterTls.channel(null, probe))) {
                var _ = JoinGrpc.newBlockingStub(channel.channel())
                        .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .checkHost(CheckHostRequest.getDefaultInstance());
            } catch (StatusRuntimeException e) {
                // The handshake always fails.
            }
        });
        return Map.copyOf(shown);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        found.accept(chain[chain.length - 1]);
        throw refusal();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw refusal();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw refusal();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        throw refusal();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw refusal();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw refusal();
    }

    private static CertificateException refusal() {
        return new CertificateException("a probe trusts nobody");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}

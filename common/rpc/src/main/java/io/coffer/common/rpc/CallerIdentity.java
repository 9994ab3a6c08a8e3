package io.coffer.common.rpc;

import io.coffer.common.cluster.Node;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the caller of a gRPC server, and rejects callers without a certificate unless the service is open to them.
 * {@link ClusterTls} has already checked the certificate. Thread-safe.
 */
public final class CallerIdentity implements ServerInterceptor {
    private static final Context.Key<PeerIdentity> CALLER = Context.key("coffer-caller");

    private static final Context.Key<Attributes> TRANSPORT = Context.key("coffer-transport");

    private final Set<String> openServices;

    /** The certificate that a caller has shown, and the address from which it calls. */
    public record Connection(X509Certificate certificate, InetAddress address) {}

    /** @param openServices full names of services that answer without a certificate */
    public CallerIdentity(Set<String> openServices) {
        this.openServices = Set.copyOf(openServices);
    }

    /**
     * The caller of the RPC that this thread handles.
     *
     * @throws StatusRuntimeException UNAUTHENTICATED if it showed no certificate
     */
    public static PeerIdentity current() {
        PeerIdentity caller = CALLER.get();
        if (caller == null) {
            throw unknown().asRuntimeException();
        }
        return caller;
    }

    /** The connection of the {@linkplain #current caller}. */
    public static Connection connection() {
        Attributes transport = Objects.requireNonNull(TRANSPORT.get());
        try {
            return new Connection(
                    (X509Certificate) Objects.requireNonNull(transport.get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                            .getPeerCertificates()[0],
                    ((InetSocketAddress) Objects.requireNonNull(transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)))
                            .getAddress());
        } catch (SSLPeerUnverifiedException e) {
            throw unknown().asRuntimeException();
        }
    }

    /** The same as {@link #current}, but null for a caller without a certificate. */
    public static @Nullable PeerIdentity find() {
        return CALLER.get();
    }

    /**
     * Like {@link #current}, but requires the caller to have one of these roles.
     *
     * @throws StatusRuntimeException UNAUTHENTICATED, or PERMISSION_DENIED for another role
     */
    public static PeerIdentity demand(Set<Node.Role> roles) {
        PeerIdentity caller = current();
        if (!roles.contains(caller.role())) {
            throw Status.PERMISSION_DENIED
                    .withDescription("not for a " + caller.roleName())
                    .asRuntimeException();
        }
        return caller;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        PeerIdentity caller;
        try {
            caller = caller(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        } catch (CertificateException e) {
            return refuse(call, unknown().withCause(e));
        }
        if (caller != null) {
            return Contexts.interceptCall(
                    Context.current().withValues(CALLER, caller, TRANSPORT, call.getAttributes()), call, headers, next);
        }
        String service = call.getMethodDescriptor().getServiceName();
        return service != null && openServices.contains(service)
                ? next.startCall(call, headers)
                : refuse(call, unknown());
    }

    private static @Nullable PeerIdentity caller(@Nullable SSLSession session) throws CertificateException {
        if (session == null) {
            return null;
        }
        Certificate[] chain;
        try {
            chain = session.getPeerCertificates();
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
        return PeerIdentity.of((X509Certificate) chain[0]);
    }

    private static Status unknown() {
        return Status.UNAUTHENTICATED.withDescription("no certificate of this cluster");
    }

    private static <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, Status why) {
        call.close(why, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}

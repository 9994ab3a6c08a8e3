package io.coffer.common.rpc;

import io.coffer.common.cluster.Node;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Calls a gRPC port on the loopback, never closes a connection by itself, and resumes its TLS sessions wherever a server allows that. */
public final class StubbornCaller {
    private static final int PATIENCE_MILLIS = 60_000;

    /** The preface of HTTP/2, empty settings, and the headers of a POST to "/" whose body never ends. */
    private static final byte[] OPENING = HexFormat.of()
            .parseHex("505249202a20485454502f322e300d0a0d0a534d0d0a0d0a" + "000000040000000000"
                    + "000003010400000001838784");

    private final SSLContext context = SSLContext.getInstance("TLSv1.3");

    public StubbornCaller(ClusterTls tls) throws GeneralSecurityException {
        context.init(
                new KeyManager[] {tls.keyManager()},
                new TrustManager[] {tls.trustManager(Set.of(Node.Role.METASERVER))},
                null);
    }

    /** Returns a connection on which the server has begun to speak HTTP/2. */
    public SSLSocket connect(int port) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        try {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write(OPENING);
            if (socket.getInputStream().read() < 0) {
                throw new IOException("the server has closed the connection");
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Reads a connection to its end, and returns false if that does not come. */
    public static boolean ends(SSLSocket socket) {
        try (socket) {
            socket.getInputStream().readAllBytes();
            return true;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }
}

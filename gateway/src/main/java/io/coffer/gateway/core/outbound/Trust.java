package io.coffer.gateway.core.outbound;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The certificate authorities that are believed when a server says who it is. Thread-safe. */
public final class Trust {
    /** The authorities of the Java runtime, which are loaded when they are first needed. */
    public static final Trust SYSTEM = new Trust(() -> (SSLSocketFactory) SSLSocketFactory.getDefault(), null);

    private final Supplier<SSLSocketFactory> factory;

    /** Null for the authorities of the Java runtime. */
    private final TrustManager @Nullable [] managers;

    private Trust(Supplier<SSLSocketFactory> factory, TrustManager @Nullable [] managers) {
        this.factory = factory;
        this.managers = managers;
    }

    /** Only the authorities in a PEM file, which is read now; {@link #SYSTEM} if the name is empty. */
    public static Trust ofFile(String caFile) throws IOException {
        if (caFile.isEmpty()) {
            return SYSTEM;
        }
        try (InputStream pem = Files.newInputStream(Path.of(caFile))) {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                authorities.setCertificateEntry("authority-" + authorities.size(), certificate);
            }
            if (authorities.size() == 0) {
                throw new GeneralSecurityException("it holds no certificate");
            }
            TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(authorities);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return new Trust(context::getSocketFactory, managers.getTrustManagers());
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException("the certificate authorities in " + caFile + " cannot be read: " + e, e);
        }
    }

    /** The same authorities, for connections that show a client's certificate to servers that ask for one. */
    public Trust showing(KeyManager[] identity) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(identity, managers, null);
            return new Trust(context::getSocketFactory, managers);
        } catch (GeneralSecurityException e) {
            throw new IOException("the client's certificate cannot be used: " + e, e);
        }
    }

    /**
     * Starts TLS on a connected socket, and checks that the server's certificate is for the host. The socket is closed if that fails, and
     * when the result is closed.
     */
    public SSLSocket secure(Socket connected, String host) throws IOException {
        try {
            SSLSocket socket = (SSLSocket) factory.get().createSocket(connected, host, connected.getPort(), true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket;
        } catch (IOException e) {
            connected.close();
            throw e;
        }
    }
}

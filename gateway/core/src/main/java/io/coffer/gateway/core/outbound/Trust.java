package io.coffer.gateway.core.outbound;

import io.coffer.common.io.GivenFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The certificate authorities that outgoing TLS connections trust. Thread-safe. */
public final class Trust {
    /** The authorities of the Java runtime, which are loaded when they are first needed. */
    public static final Trust SYSTEM = new Trust(null, null, null);

    /** Null for the default context of the Java runtime. */
    private final @Nullable SSLContext context;

    /** Null for the authorities of the Java runtime. */
    private final TrustManager @Nullable [] managers;

    /** Null without a client certificate. */
    private final KeyManager @Nullable [] identity;

    private Trust(@Nullable SSLContext context, TrustManager @Nullable [] managers, KeyManager @Nullable [] identity) {
        this.identity = identity;
        this.context = context;
        this.managers = managers;
    }

    /** Only the authorities in a PEM file, which is read now; {@link #SYSTEM} if the name is empty. */
    public static Trust ofFile(String caFile) throws IOException {
        if (caFile.isEmpty()) {
            return SYSTEM;
        }
        try {
            List<Certificate> authorities = parse(new ByteArrayInputStream(GivenFile.pem(caFile)));
            if (authorities.isEmpty()) {
                throw new GeneralSecurityException("it holds no certificate");
            }
            return of(authorities);
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException("the certificate authorities in " + caFile + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The authorities of a section that has the keys {@code ca} and {@code ca-file}. */
    public static Trust ofSection(String ca, String caFile) throws IOException {
        return ca.isEmpty() ? ofFile(caFile) : ofGiven(ca);
    }

    /** Checks the keys {@code ca} and {@code ca-file} of a section, without reading the file. */
    public static void checkSection(String ca, String caFile) {
        if (ca.isEmpty()) {
            return;
        }
        if (!caFile.isEmpty()) {
            throw new IllegalArgumentException("give ca or ca-file, not both");
        }
        if (ca.contains("PRIVATE KEY")) {
            throw new IllegalArgumentException("ca is no secret, so it must not contain a private key");
        }
        try {
            ofGiven(ca);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("ca: " + e.getMessage(), e);
        }
    }

    /** Only the authorities in this PEM text. */
    public static Trust ofPem(byte[] pem) throws GeneralSecurityException, IOException {
        return of(parse(new ByteArrayInputStream(pem)));
    }

    /**
     * Only the authorities in a PEM text that a user has given; {@link #SYSTEM} if it is empty.
     *
     * @throws IllegalArgumentException with the cause
     */
    public static Trust ofGiven(String pem) {
        try {
            if (!pem.isEmpty() && !pem.contains("-----BEGIN CERTIFICATE-----")) {
                throw new IOException("there is no BEGIN CERTIFICATE");
            }
            return pem.isEmpty() ? SYSTEM : ofPem(pem.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("the certificates to trust are not in PEM: " + e.getMessage(), e);
        }
    }

    /** Only the server that presents the first certificate of this PEM text, under any name. */
    public static Trust ofServer(byte[] pem) throws GeneralSecurityException {
        List<Certificate> chain = parse(new ByteArrayInputStream(pem));
        if (chain.isEmpty()) {
            throw new GeneralSecurityException("it holds no certificate");
        }
        return of(null, new TrustManager[] {new PinnedCertificate((X509Certificate) chain.getFirst())});
    }

    /** The authorities in this PEM text and those of the Java runtime. */
    public static Trust ofPemAndSystem(byte[] pem) throws GeneralSecurityException, IOException {
        List<Certificate> authorities = parse(new ByteArrayInputStream(pem));
        authorities.addAll(List.of(((X509TrustManager) managersOf(null)[0]).getAcceptedIssuers()));
        return of(authorities);
    }

    private static List<Certificate> parse(InputStream pem) throws GeneralSecurityException {
        return new ArrayList<>(CertificateFactory.getInstance("X.509").generateCertificates(pem));
    }

    private static Trust of(List<Certificate> authorities) throws GeneralSecurityException, IOException {
        return of(null, managersOf(storeOf(authorities)));
    }

    private static KeyStore storeOf(List<Certificate> authorities) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate certificate : authorities) {
            store.setCertificateEntry("authority-" + store.size(), certificate);
        }
        return store;
    }

    private static Trust of(KeyManager @Nullable [] identity, TrustManager @Nullable [] managers)
            throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(identity, managers, null);
        return new Trust(context, managers, identity);
    }

    /** @param authorities null for those of the Java runtime */
    private static TrustManager[] managersOf(@Nullable KeyStore authorities) throws GeneralSecurityException {
        return factoryOf(authorities).getTrustManagers();
    }

    private static TrustManagerFactory factoryOf(@Nullable KeyStore authorities) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(authorities);
        return factory;
    }

    /** The same authorities, for connections that present a client certificate to servers that ask for one. */
    public Trust showing(KeyManager[] identity) throws IOException {
        try {
            return of(identity, managers);
        } catch (GeneralSecurityException e) {
            throw new IOException("the client's certificate cannot be used: " + e, e);
        }
    }

    /** For a library that starts TLS on a connection by itself. The library must check the host's name. */
    public SSLSocketFactory sockets() {
        return context == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : context.getSocketFactory();
    }

    /** For a library that makes its own context. The library must check the host's name. */
    public TrustManagerFactory factory() throws GeneralSecurityException, IOException {
        return factoryOf(
                managers == null ? null : storeOf(List.of(((X509TrustManager) managers[0]).getAcceptedIssuers())));
    }

    /** For a library that takes a context, and does not check the server's name by itself. */
    public SSLContext checkingNames() throws GeneralSecurityException {
        SSLContext checking = SSLContext.getInstance("TLS");
        TrustManager chains = (managers == null ? managersOf(null) : managers)[0];
        checking.init(identity, new TrustManager[] {new NameCheck((X509ExtendedTrustManager) chains)}, null);
        return checking;
    }

    /** Null for the authorities of the Java runtime. */
    TrustManager @Nullable [] managers() {
        return managers;
    }

    /** For the HTTP client of the JDK; empty if its default context applies. */
    Optional<SSLContext> context() {
        return Optional.ofNullable(context);
    }

    /**
     * Starts TLS on a connected socket, and checks that the server's certificate is for the host. The socket is closed if that fails, and
     * when the result is closed.
     */
    public SSLSocket secure(Socket connected, String host) throws IOException {
        SSLSocket socket = layer(connected, host);
        try {
            socket.startHandshake();
            return socket;
        } catch (IOException e) {
            connected.close();
            throw e;
        }
    }

    /** The same without the handshake, for a library that starts it by itself. */
    public SSLSocket layer(Socket connected, String host) throws IOException {
        try {
            SSLSocket socket = (SSLSocket) sockets().createSocket(connected, host, connected.getPort(), true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            return socket;
        } catch (IOException e) {
            connected.close();
            throw e;
        }
    }
}

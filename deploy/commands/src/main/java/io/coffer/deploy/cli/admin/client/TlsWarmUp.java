package io.coffer.deploy.cli.admin.client;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import javax.net.ssl.SSLContext;

/**
 * Prepares the JDK for a TLS handshake on another core, while a command parses its arguments. The first handshake computes tables for the curve
 * P-256 and loads the system's authorities, which is a third of the work of a short command.
 */
public final class TlsWarmUp {
    private TlsWarmUp() {}

    public static void begin() {
        Thread.ofPlatform().daemon().name("tls-warm-up").start(TlsWarmUp::run);
    }

    private static void run() {
        try {
            KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
            keys.initialize(new ECGenParameterSpec("secp256r1"));
            var _ = keys.generateKeyPair();
            var _ = SSLContext.getDefault();
        } catch (GeneralSecurityException _) {
            // A command that needs TLS meets the same failure, and reports it.
        }
    }
}

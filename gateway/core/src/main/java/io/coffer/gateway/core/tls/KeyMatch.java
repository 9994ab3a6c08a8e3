package io.coffer.gateway.core.tls;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.jspecify.annotations.Nullable;

/** Checks that a private key belongs to a certificate. TLS libraries accept a wrong key and then fail every handshake. */
final class KeyMatch {
    private KeyMatch() {}

    /** @param key in PEM; one of a kind that isn't known here counts as the certificate's */
    static boolean isKeyOf(X509Certificate certificate, byte[] key) {
        PublicKey open = certificate.getPublicKey();
        String algorithm = switch (open.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> null;
        };
        PrivateKey secret = parse(key);
        if (algorithm == null || secret == null) {
            return true;
        }
        try {
            byte[] text = {1};
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(secret);
            signature.update(text);
            byte[] signed = signature.sign();
            signature.initVerify(open);
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false; // the keys differ in kind or length
        }
    }

    static @Nullable PrivateKey parse(byte[] key) {
        try (PEMParser parser = new PEMParser(new StringReader(new String(key, StandardCharsets.US_ASCII)))) {
            JcaPEMKeyConverter converter = new JcaPEMKeyConverter();
            for (Object part = parser.readObject(); part != null; part = parser.readObject()) {
                if (part instanceof PrivateKeyInfo info) {
                    return converter.getPrivateKey(info);
                }
                if (part instanceof PEMKeyPair pair) {
                    return converter.getPrivateKey(pair.getPrivateKeyInfo());
                }
            }
            return null;
        } catch (IOException | IllegalStateException | IllegalArgumentException e) {
            return null; // the TLS library says what is wrong, if it can't read it either
        }
    }
}

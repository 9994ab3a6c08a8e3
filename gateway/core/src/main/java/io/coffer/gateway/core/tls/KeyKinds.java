package io.coffer.gateway.core.tls;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;

/** The kinds of key with which a server can complete handshakes. The TLS library accepts others too, and then fails each handshake without a word. */
final class KeyKinds {
    private static final Set<ASN1ObjectIdentifier> CURVES =
            Set.of(SECObjectIdentifiers.secp256r1, SECObjectIdentifiers.secp384r1, SECObjectIdentifiers.secp521r1);

    private KeyKinds() {}

    static void requireServable(X509Certificate certificate) throws IOException {
        String kind = certificate.getPublicKey().getAlgorithm();
        if (SubjectPublicKeyInfo.getInstance(certificate.getPublicKey().getEncoded())
                        .getAlgorithm()
                        .getParameters()
                instanceof ASN1ObjectIdentifier curve) {
            if (CURVES.contains(curve)) {
                return;
            }
            kind = "the curve " + Objects.requireNonNullElse(ECNamedCurveTable.getName(curve), curve.getId());
        } else if (kind.equals("RSA") || kind.equals("EdDSA")) {
            return;
        }
        throw new IOException(
                "the certificate's key is for " + kind + ", but clients need RSA, or ECDSA with P-256, P-384 or P-521");
    }
}

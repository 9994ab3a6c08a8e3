package io.coffer.gateway.feature.acme;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;

/** Makes and seals the keys of the account and of orders, and stores certificates. Layout: {@code docs/internals/formats/acme.md}. Thread-safe. */
final class AcmeSecrets {
    private static final Base64.Encoder PEM_LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private final MetadataService metadata;
    private final Sealer sealer;

    AcmeSecrets(MetadataService metadata, Sealer sealer) {
        this.metadata = metadata;
        this.sealer = sealer;
    }

    /** A new key pair as sealed text. */
    String newKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair pair = generator.generateKeyPair();
        byte[] shown = pair.getPublic().getEncoded();
        byte[] secret = pair.getPrivate().getEncoded();
        ByteBuffer both = ByteBuffer.allocate(Short.BYTES + shown.length + secret.length)
                .putShort((short) shown.length)
                .put(shown)
                .put(secret);
        return StandardCharsets.US_ASCII
                .decode(Base64.getEncoder().encode(sealer.seal(ValueNames.ACME, both.array())))
                .toString();
    }

    KeyPair key(String sealed) throws GeneralSecurityException {
        ByteBuffer both = ByteBuffer.wrap(
                sealer.open(ValueNames.ACME, ByteBuffer.wrap(Base64.getDecoder().decode(sealed))));
        byte[] shown = new byte[both.getShort()];
        byte[] secret = new byte[both.get(shown).remaining()];
        both.get(secret);
        KeyFactory keys = KeyFactory.getInstance("EC");
        return new KeyPair(
                keys.generatePublic(new X509EncodedKeySpec(shown)),
                keys.generatePrivate(new PKCS8EncodedKeySpec(secret)));
    }

    /** The state with the keys of its account and of its orders sealed with the present version of the cluster key. */
    AcmeState resealed(AcmeState state) {
        Resealer resealer = new Resealer(metadata, sealer);
        AcmeState.Account account = state.account();
        return state.with(new AcmeState.Account(
                        account.directory(),
                        resealer.text(ValueNames.ACME, account.key()),
                        account.url(),
                        account.email()))
                .changeAll(one -> one.order() == null
                        ? one
                        : one.with(one.order()
                                .withKey(resealer.text(
                                        ValueNames.ACME, one.order().key()))));
    }

    static byte[] pem(List<X509Certificate> chain, PrivateKey key) throws GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : chain) {
            text.append(block("CERTIFICATE", certificate.getEncoded()));
        }
        return text.append(block("PRIVATE KEY", key.getEncoded())).toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static String block(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + PEM_LINES.encodeToString(der) + "\n-----END " + label + "-----\n";
    }

    /** Returns the revision that the state must name. */
    long putCertificate(String name, byte[] pem) throws RefusedException, RequestException {
        return value(name)
                .rewrite(_ -> sealer.seal(ValueNames.ACME_CERTIFICATE + name, pem))
                .revision();
    }

    /** @throws GeneralSecurityException if there is none, or it cannot be unsealed */
    TlsIdentity certificate(String name) throws RequestException, GeneralSecurityException {
        byte[] pem = sealer.open(
                ValueNames.ACME_CERTIFICATE + name, value(name).read().value());
        return new TlsIdentity(pem, pem);
    }

    void eraseCertificate(String name) throws RefusedException, RequestException {
        value(name).update(_ -> ByteBuffer.allocate(0));
    }

    private NamedValue<ByteBuffer, RequestException> value(String name) {
        return NamedValue.ofBytes(metadata, ValueNames.ACME_CERTIFICATE + name);
    }
}

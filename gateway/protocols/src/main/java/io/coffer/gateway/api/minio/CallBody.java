package io.coffer.gateway.api.minio;

import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.payload.ShortBodies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads the body of one call and seals its answer, both with the secret that signed the call. Used by the call's own thread. */
final class CallBody {
    /** MinIO's own limit for a sealed body. */
    static final int MAX_BYTES = 262_272;

    private final ObjectBody body;
    private final Identity sender;
    private final Ticket ticket;
    private final String secret;
    private final Derivations derivations;
    private final SecureRandom random;

    /** The key of the request's body. It seals the answer too, under a new nonce, which saves a second derivation. */
    private @Nullable BodyKey key;

    /** The body as it was read, after unsealing. */
    private byte[] plain = {};

    CallBody(
            ObjectBody body,
            Identity sender,
            Ticket ticket,
            String secret,
            Derivations derivations,
            SecureRandom random) {
        this.body = body;
        this.sender = sender;
        this.ticket = ticket;
        this.secret = secret;
        this.derivations = derivations;
        this.random = random;
    }

    String text() throws MinioException, RequestException, IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(read()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw MinioException.badBody("it is not UTF-8");
        }
    }

    /** The body in Base64, secrets included; empty if it has not been read. */
    String exact() {
        return Base64.getEncoder().encodeToString(plain);
    }

    Fields fields() throws MinioException, RequestException, IOException {
        return fieldsOf(read());
    }

    Fields unseal() throws MinioException, RequestException, IOException {
        byte[] sealed = read();
        BodyKey derived = derivations
                .run(() -> BodyKey.of(sealed, secret))
                .orElseThrow(() -> MinioException.badBody("it is not sealed"));
        key = derived;
        return fieldsOf(derived.open(sealed)
                .orElseThrow(
                        () -> MinioException.badBody("it is not sealed with the secret key that signed the call")));
    }

    private Fields fieldsOf(byte[] json) throws MinioException, RequestException {
        plain = json;
        ticket.expectTree(sender, json);
        return new Fields(json);
    }

    /** Without a sealed request the answer is sealed with Argon2 and AES, the only algorithm that every client library knows. */
    Answer seal(JsonNode answer) throws MinioException {
        BodyKey sealing =
                key != null ? key : derivations.run(() -> BodyKey.create(BodyKey.Algorithm.ARGON2_AES, secret, random));
        byte[] sealed = sealing.seal(answer.toString().getBytes(StandardCharsets.UTF_8), random);
        return new Answer(200, "application/octet-stream", ByteBuffer.wrap(sealed));
    }

    /** The call gives up its turn meanwhile, so that a slow client holds no place. */
    private byte[] read() throws MinioException, RequestException, IOException {
        ticket.expectBody(sender);
        byte[] all = ShortBodies.read(body::read, MAX_BYTES, bytes -> ticket.received(sender, bytes))
                .orElseThrow(() -> new MinioException(
                        400, "XMinioAdminConfigTooLarge", "A body has at most " + MAX_BYTES + " bytes."));
        ticket.awaitTurn(sender);
        plain = all;
        return plain;
    }
}

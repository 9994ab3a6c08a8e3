package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * The stored pairing of this site.
 *
 * @param id the same at both sites
 * @param preferred whether this site's value wins if both sites have changed the same field
 * @param accessKey the key of this site with which the other one signs
 * @param sealedSalt the key of the fingerprints in the {@link Ledger}, sealed with the cluster key
 * @param startRevision the revision of this value before the last start or renewal
 */
record Pairing(
        String id,
        PairMember peer,
        boolean preferred,
        String accessKey,
        String sealedSalt,
        long sinceMillis,
        long startRevision) {
    static NamedValue<Optional<Pairing>, RequestException> stored(MetadataService metadata) {
        return new NamedValue<>(metadata, ValueNames.PAIR, Optional.empty(), Pairing::decode, Pairing::encode);
    }

    /** The write of a resealed salt raises the revision, which must not count towards the leap of a restore. */
    Pairing resealed(Resealer resealer) {
        String salt = resealer.text(ValueNames.PAIR, sealedSalt);
        return salt.equals(sealedSalt)
                ? this
                : new Pairing(id, peer, preferred, accessKey, salt, sinceMillis, startRevision + 1);
    }

    static Optional<Pairing> decode(ByteBuffer bytes) {
        return bytes.hasRemaining()
                ? Optional.of(JsonMapper.shared()
                        .readValue(StandardCharsets.UTF_8.decode(bytes).toString(), Pairing.class))
                : Optional.empty();
    }

    static ByteBuffer encode(Optional<Pairing> pairing) {
        return StandardCharsets.UTF_8.encode(pairing.map(ItemFields::json).orElse(""));
    }
}

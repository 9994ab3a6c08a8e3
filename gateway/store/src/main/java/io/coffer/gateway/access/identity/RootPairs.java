package io.coffer.gateway.access.identity;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.seal.Hmacs;
import io.coffer.common.seal.Sealer;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.safeguard.JsonValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the root key pairs that hosts hold in their files and variables, so that no start brings one back after a renewal has ended it. The
 * stored root key would not tell, because a thief can replace it. See {@code docs/internals/formats/identity.md}. Thread-safe; blocks.
 */
public final class RootPairs {
    private static final Logger LOG = LoggerFactory.getLogger(RootPairs.class);
    private static final int MAX_HASHES = 1000;
    private static final int HASH_BYTES = 16;

    private final MetadataService metadata;
    private final Sealer sealer;
    private final AccountKeys accounts;
    private final JsonValue<Book> stored;

    /** The secret that this process was started with. */
    private volatile @Nullable String own;

    /** Both lists have hashes of secrets, the oldest first. */
    record Book(List<String> given, List<String> ended) {}

    public RootPairs(MetadataService metadata, SecretSealer sealer) {
        this.metadata = metadata;
        this.sealer = sealer.sealer();
        this.accounts = new AccountKeys(metadata, sealer, new SecureRandom());
        this.stored = new JsonValue<>(metadata, ValueNames.ROOT_PAIRS, Book.class, new Book(List.of(), List.of()));
    }

    /** Makes the pair of a starting process the root key. Returns false, and keeps the root key, if a renewal has ended the pair or is just doing so. */
    public boolean offer(AccountId root, String accessKey, String secretKey) throws RefusedException, RequestException {
        own = secretKey;
        noteOwn();
        if (RenewalGate.isReplacingCredentials(Renewal.stored(metadata).read().value())) {
            LOG.warn("the root key pair {} is ignored, because a renewal is replacing the root key", accessKey);
            return false;
        }
        if (isEnded(secretKey)) {
            LOG.warn(
                    "the root key pair {} is ignored, because a renewal of the secrets has ended it. If it comes from"
                            + " COFFER_ROOT_ACCESS_KEY and COFFER_ROOT_SECRET_KEY, put the new pair there; on Kubernetes,"
                            + " put it into the release's secret, because pods need it to join and to wait for their turn to stop",
                    accessKey);
            return false;
        }
        accounts.ensureRootKey(root, accessKey, secretKey);
        return true;
    }

    /** Notes the pair that this process was started with, because an unfinished upgrade may have prevented that, or an intruder may have erased it. */
    public void noteOwn() throws RequestException {
        String secret = own;
        if (secret != null) {
            note(secret);
        }
    }

    /** Notes that a host holds a pair with this secret, so that the next renewal ends it. */
    public void note(String secretKey) throws RequestException {
        if (metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            String hash = hash(secretKey);
            stored.update(
                    book -> book.ended.contains(hash) ? book : new Book(plus(book.given, List.of(hash)), book.ended));
        }
    }

    public boolean isEnded(String secretKey) throws RequestException {
        return stored.read().ended.contains(hash(secretKey));
    }

    /** Ends all noted pairs and those with the further secrets, except the new one. */
    void endAllBut(String secretKey, List<String> further) throws RequestException {
        String kept = hash(secretKey);
        List<String> hashes = further.stream().map(this::hash).toList();
        stored.update(book -> new Book(
                List.of(kept),
                plus(book.ended, plus(book.given, hashes)).stream()
                        .filter(hash -> !hash.equals(kept))
                        .toList()));
    }

    private static List<String> plus(List<String> known, List<String> added) {
        List<String> all =
                Stream.concat(known.stream(), added.stream()).distinct().toList();
        return all.subList(Math.max(0, all.size() - MAX_HASHES), all.size());
    }

    /** The first version of the cluster key gives the same hash after each renewal. */
    private String hash(String secretKey) {
        byte[] key = sealer.key().first().sealer(new SecureRandom()).derive("root pair");
        byte[] secret = SecretText.strip(secretKey).getBytes(StandardCharsets.UTF_8);
        return HexFormat.of().formatHex(Hmacs.sign(Hmacs.SHA_256, key, secret), 0, HASH_BYTES);
    }
}

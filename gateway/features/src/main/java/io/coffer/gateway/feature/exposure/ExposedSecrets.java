package io.coffer.gateway.feature.exposure;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.seal.Hmacs;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.safeguard.JsonValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lists the secrets that are older than the last renewal, or all before the first. Those without a date are recognised by the hashes that the renewal
 * has stored. See {@code docs/internals/formats/identity.md}. Thread-safe; blocks.
 */
public final class ExposedSecrets {
    private static final int NAMES = 5;
    private static final int HASH_BYTES = 8;

    /** So many fit into a named value. */
    private static final int MAX_HASHES = 10_000;

    private final JsonValue<Snapshot> stored;
    private final Sealer sealer;
    private final InstantSource clock;
    private final List<SecretSource> sources;

    /** @param complete whether all hashes are there; otherwise every secret without a date counts as old */
    record Snapshot(long millis, boolean complete, Set<String> hashes) {}

    /** @param names those of the first few */
    public record Exposed(SecretKind kind, long count, List<String> names) {
        private Exposed plus(Exposed other) {
            return new Exposed(
                    kind,
                    count + other.count,
                    Stream.concat(names.stream(), other.names.stream())
                            .distinct()
                            .limit(NAMES)
                            .toList());
        }
    }

    /** @param renewedMillis the time at which the last renewal ended the credentials of operators; 0 if there was none */
    public record Report(long renewedMillis, List<Exposed> kinds) {}

    public ExposedSecrets(MetadataService metadata, Sealer sealer, InstantSource clock, List<SecretSource> sources) {
        this.stored =
                new JsonValue<>(metadata, ValueNames.EXPOSED_SECRETS, Snapshot.class, new Snapshot(0, false, Set.of()));
        this.sealer = sealer;
        this.clock = clock;
        this.sources = List.copyOf(sources);
    }

    public Report report() throws RequestException {
        Snapshot last = stored.read();
        byte[] key = hashKey();
        Map<SecretKind, Exposed> found = new EnumMap<>(SecretKind.class);
        showAll(new SecretSource.Viewer() {
            @Override
            public void dated(SecretKind kind, String name, long madeMillis) {
                if (last.millis == 0 || madeMillis <= last.millis) {
                    add(kind, name);
                }
            }

            @Override
            public void undated(SecretKind kind, String name, String content) {
                if (!last.complete || last.hashes.contains(hash(key, kind, content))) {
                    add(kind, name);
                }
            }

            private void add(SecretKind kind, String name) {
                found.merge(kind, new Exposed(kind, 1, List.of(name)), Exposed::plus);
            }
        });
        return new Report(last.millis, List.copyOf(found.values()));
    }

    /** Marks all present secrets as old. A renewal calls it once no intruder can read them any more. */
    public void noteRenewal() throws RequestException {
        long now = clock.millis();
        byte[] key = hashKey();
        Set<String> hashes = new TreeSet<>();
        showAll(new SecretSource.Viewer() {
            @Override
            public void dated(SecretKind kind, String name, long madeMillis) {
                // Its date tells later.
            }

            @Override
            public void undated(SecretKind kind, String name, String content) {
                hashes.add(hash(key, kind, content));
            }
        });
        boolean complete = hashes.size() <= MAX_HASHES;
        stored.update(_ -> new Snapshot(now, complete, complete ? hashes : Set.of()));
    }

    private void showAll(SecretSource.Viewer viewer) throws RequestException {
        for (SecretSource source : sources) {
            source.showTo(viewer);
        }
    }

    private byte[] hashKey() {
        return sealer.key().first().sealer(new SecureRandom()).derive("exposed secret");
    }

    private static String hash(byte[] key, SecretKind kind, String content) {
        byte[] text = (kind + "\n" + content).getBytes(StandardCharsets.UTF_8);
        return HexFormat.of().formatHex(Hmacs.sign(Hmacs.SHA_256, key, text), 0, HASH_BYTES);
    }
}

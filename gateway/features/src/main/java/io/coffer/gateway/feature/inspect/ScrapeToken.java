package io.coffer.gateway.feature.inspect;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bearer token that permits reading metrics, and nothing else. It consists of a generation and a secret that is derived from the cluster's key, so
 * a gateway can check it while the metadata are unavailable. Only the oldest valid generation is stored. Thread-safe.
 */
public final class ScrapeToken {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,18})\\.[\\w-]+");

    /** The time that a scrape waits for the stored generation, before it uses the last known one. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(8);

    private final NamedValue<String, RequestException> stored;
    private final Sealer sealer;
    private final InstantSource clock;

    /** No token is valid before the first reading, because any of them may have been revoked. */
    private volatile long oldestValid = Long.MAX_VALUE;

    /** Guarded by this. */
    private CompletableFuture<Boolean> reading = CompletableFuture.completedFuture(true);

    public ScrapeToken(MetadataService metadata, Sealer sealer, InstantSource clock) {
        this.stored = NamedValue.ofText(metadata, ValueNames.METRICS_TOKEN);
        this.sealer = sealer;
        this.clock = clock;
    }

    public String current() throws RequestException {
        return tokenOf(generation(stored.read().value()));
    }

    /** Revokes all earlier tokens, and returns the new one. The time keeps a generation from recurring after a restore of the metadata. */
    public String replace() throws RefusedException, RequestException {
        long next = generation(stored.update(old -> Long.toString(Math.max(generation(old) + 1, clock.millis())))
                .value());
        oldestValid = next;
        return tokenOf(next);
    }

    /** A forged token causes no call of the metadata. */
    public boolean accepts(String token) {
        Matcher parts = FORM.matcher(token);
        if (!parts.matches()) {
            return false;
        }
        long generation = Long.parseLong(parts.group(1));
        if (!MessageDigest.isEqual(
                token.getBytes(StandardCharsets.US_ASCII), tokenOf(generation).getBytes(StandardCharsets.US_ASCII))) {
            return false;
        }
        Duration patience = oldestValid == Long.MAX_VALUE ? FIRST_PATIENCE : PATIENCE;
        refresh()
                .copy()
                .completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return generation >= oldestValid;
    }

    /** The time at which all earlier tokens were last revoked; 0 for never. */
    public long replacedMillis() throws RequestException {
        return generation(stored.read().value());
    }

    private synchronized CompletableFuture<Boolean> refresh() {
        if (reading.isDone()) {
            reading = CompletableFuture.supplyAsync(this::read, Thread::startVirtualThread);
        }
        return reading;
    }

    private boolean read() {
        try {
            oldestValid = generation(stored.read().value());
            return true;
        } catch (RequestException e) {
            return false;
        }
    }

    private static long generation(String stored) {
        return stored.isEmpty() ? 0 : Long.parseLong(stored);
    }

    private String tokenOf(long generation) {
        return generation + "."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(sealer.derive("metrics token " + generation));
    }
}

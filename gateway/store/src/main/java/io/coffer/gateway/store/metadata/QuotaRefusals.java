package io.coffer.gateway.store.metadata;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last write that each quota has refused within a day. A quota can refuse writes long before its use reaches the limit, so only this shows that it is
 * in the way. The gateways share the refusals through a named value. Thread-safe.
 */
public final class QuotaRefusals {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaRefusals.class);
    private static final long KEPT_MILLIS = Duration.ofDays(1).toMillis();

    /** A client that keeps trying causes one write of the value in this time. */
    private static final long RENEWED_AFTER_MILLIS = Duration.ofMinutes(1).toMillis();

    private static final int MAX_QUOTAS = 200;

    private final MetadataService metadata;
    private final InstantSource clock;
    private final NamedValue<Map<Long, Refused>, RequestException> stored;
    private final Map<Long, Refused> own = Caches.ofEntries(MAX_QUOTAS);
    private final AtomicBoolean hasNews = new AtomicBoolean();
    private final Signal news = new Signal();

    private record Refused(long millis, Quantity growth) {}

    QuotaRefusals(MetadataService metadata, InstantSource clock) {
        this.metadata = metadata;
        this.clock = clock;
        this.stored = new NamedValue<>(
                metadata, ValueNames.QUOTA_REFUSALS, Map.of(), QuotaRefusals::decode, QuotaRefusals::encode);
    }

    void note(long quota, Quantity growth) {
        long now = clock.millis();
        Refused before = own.put(quota, new Refused(now, growth));
        hasNews.set(true);
        if (before == null || before.millis() / RENEWED_AFTER_MILLIS != now / RENEWED_AFTER_MILLIS) {
            news.raise();
        }
    }

    /** It is raised when {@link #share} should be called. */
    public Signal news() {
        return news;
    }

    /** Stores this gateway's refusals, if it has new ones. */
    public void share() throws RequestException {
        if (hasNews.get() && metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            hasNews.set(false);
            try {
                stored.update(this::withOwn);
            } catch (RefusedException | RequestException e) {
                hasNews.set(true);
                LOG.debug("cannot tell the other gateways which quotas refuse writes", e);
            }
        }
    }

    /** Marks the quotas that still have no room for a write that they have refused. */
    public List<QuotaUse> mark(List<QuotaUse> uses) throws RequestException {
        Map<Long, Refused> all =
                uses.isEmpty() ? Map.of() : withOwn(stored.read().value());
        return uses.stream()
                .map(use -> {
                    Refused refused = all.get(use.quota().id());
                    return refused == null ? use : use.afterRefusalOf(refused.growth());
                })
                .toList();
    }

    private Map<Long, Refused> withOwn(Map<Long, Refused> others) {
        long now = clock.millis();
        Map<Long, Refused> newest = new HashMap<>();
        Stream.concat(own.entrySet().stream(), others.entrySet().stream())
                .filter(one -> Math.abs(now - one.getValue().millis()) < KEPT_MILLIS)
                .sorted(Comparator.comparingLong(one -> -one.getValue().millis()))
                .takeWhile(_ -> newest.size() < MAX_QUOTAS)
                .forEach(one -> newest.putIfAbsent(one.getKey(), one.getValue()));
        return Map.copyOf(newest);
    }

    private static ByteBuffer encode(Map<Long, Refused> refusals) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(refusals)
                .forEach((quota, one) -> text.append(LongStream.of(
                                quota,
                                one.millis(),
                                one.growth().bytes(),
                                one.growth().objects(),
                                one.growth().entries())
                        .mapToObj(Long::toString)
                        .collect(Collectors.joining("\t", "", "\n"))));
        return StandardCharsets.UTF_8.encode(text.toString());
    }

    private static Map<Long, Refused> decode(ByteBuffer bytes) {
        return StandardCharsets.UTF_8
                .decode(bytes)
                .toString()
                .lines()
                .map(line ->
                        Stream.of(line.split("\t")).mapToLong(Long::parseLong).toArray())
                .collect(Collectors.toUnmodifiableMap(
                        fields -> fields[0],
                        fields -> new Refused(fields[1], new Quantity(fields[2], fields[3], fields[4]))));
    }
}

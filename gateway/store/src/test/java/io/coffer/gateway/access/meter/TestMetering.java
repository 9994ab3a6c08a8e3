package io.coffer.gateway.access.meter;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.rate.Rate;
import io.coffer.gateway.access.share.Overload;
import io.coffer.gateway.access.share.TransferQueue;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Throttles that a test sets, and a meter that adds up all that it is told. */
public final class TestMetering implements Throttle.Source, Meter.Source {
    /** By the payer, the bucket's name and the figure, separated by spaces. */
    public final Map<String, Long> counts = new ConcurrentHashMap<>();

    /** The time of the token buckets. */
    public final AtomicLong nanos = new AtomicLong();

    /** By default, a request that finds no slot is refused at once. */
    public TransferQueue transfers = new TransferQueue(10_000, Duration.ZERO, nanos::get);

    private final Map<String, Throttle> throttles = new ConcurrentHashMap<>();

    public Metering build() {
        return build(Metering.PATIENCE);
    }

    public Metering build(Duration patience) {
        return new Metering(
                this, this, new Overload(1, () -> 0, nanos::get), transfers, owner -> "of-" + owner, patience);
    }

    public Throttle limit(String holder, Rate rate, double perSecond) {
        Throttle throttle = new Throttle(new TokenBucket(nanos::get, perSecond));
        throttles.put(holder + rate, throttle);
        return throttle;
    }

    @Override
    public boolean isEmpty() {
        return throttles.isEmpty();
    }

    @Override
    public Throttle find(String holder, Rate rate) {
        return throttles.get(holder + rate);
    }

    @Override
    public Meter of(AccountId payer, Bucket bucket) {
        String prefix = payer + " " + (bucket == null ? "-" : bucket.name()) + " ";
        return new Meter() {
            @Override
            public void request(RequestClass kind) {
                counts.merge(prefix + kind, 1L, Long::sum);
            }

            @Override
            public void received(long bytes) {
                counts.merge(prefix + "in", bytes, Long::sum);
            }

            @Override
            public void sent(long bytes) {
                counts.merge(prefix + "out", bytes, Long::sum);
            }

            @Override
            public void failed() {}
        };
    }
}

package io.coffer.gateway.feature.delivery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.delivery.cache.ObjectCache;
import io.coffer.gateway.feature.delivery.cache.Purges;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The orders to empty the caches, which are a named value of the cluster. Thread-safe. */
public final class PurgeOrders {
    private static final Logger LOG = LoggerFactory.getLogger(PurgeOrders.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final NamedValue<Purges, RequestException> orders;

    public PurgeOrders(MetadataService metadata) {
        this.orders =
                new NamedValue<>(metadata, ValueNames.DELIVERY_PURGES, Purges.NONE, Purges::decode, Purges::encode);
    }

    /** Tells all gateways to drop the cached objects whose keys begin with the prefix. */
    public void add(Bucket bucket, String prefix) throws RequestException {
        try {
            orders.update(purges -> purges.with(bucket.id(), prefix));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Applies the new orders to a cache. One that holds nothing costs no call. */
    public void applyTo(ObjectCache cache) throws RequestException {
        if (cache.isInUse()) {
            cache.purge(orders.read().value());
        }
    }

    /** Does that every second from now on. Closing the result closes the cache too. */
    public AutoCloseable follow(ObjectCache cache) {
        Thread follower = Thread.ofVirtual().name("delivery-purges").start(() -> {
            try {
                while (true) {
                    Thread.sleep(INTERVAL);
                    try {
                        applyTo(cache);
                    } catch (RequestException e) {
                        LOG.debug("the purges cannot be read now", e);
                    } catch (RuntimeException e) {
                        LOG.error("the purges cannot be applied", e);
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return () -> {
            follower.interrupt();
            follower.join();
            cache.close();
        };
    }
}

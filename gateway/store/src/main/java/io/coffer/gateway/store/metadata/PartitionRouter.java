package io.coffer.gateway.store.metadata;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Finds the partition of a key, and repeats work that a split has overtaken. Thread-safe. */
final class PartitionRouter {
    private final RetriedCalls calls;
    private final Layouts layouts = new Layouts();
    private final LongAdder routedCalls = new LongAdder();

    @FunctionalInterface
    interface PartitionCall<R> {
        R on(Partition partition) throws RefusedException, RequestException;
    }

    PartitionRouter(RetriedCalls calls) {
        this.calls = calls;
    }

    static Partition partitionOf(Bucket bucket, String key) {
        return bucket.partitions().get(indexOf(bucket, key));
    }

    static int indexOf(Bucket bucket, String key) {
        List<Partition> partitions = bucket.partitions();
        int low = 0;
        int high = partitions.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (KeyOrder.compare(partitions.get(middle).startKey(), key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    <R> R routed(Bucket bucket, String key, PartitionCall<R> call) throws RefusedException, RequestException {
        routedCalls.increment();
        return following(bucket, now -> call.on(partitionOf(now, key)));
    }

    long routedCalls() {
        return routedCalls.sum();
    }

    Bucket newest(Bucket bucket) {
        return layouts.newest(bucket);
    }

    /** See {@link MetadataService#following}. */
    <R> R following(Bucket bucket, MetadataService.LayoutCall<R> call) throws RefusedException, RequestException {
        Bucket now = newest(bucket);
        while (true) {
            try {
                return call.on(now);
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.WRONG_PARTITION) {
                    throw e;
                }
                Bucket refused = now;
                now = after(refused);
                if (now.partitions().equals(refused.partitions())) {
                    throw e;
                }
            }
        }
    }

    private Bucket after(Bucket refused) throws RequestException {
        Bucket known = newest(refused);
        if (!known.partitions().equals(refused.partitions())) {
            return known;
        }
        try {
            Bucket found = calls.query(
                            GroupId.SYSTEM,
                            new BucketQuery.GetBucket(new BucketName(refused.tenant(), refused.name()).folded()))
                    .bucket();
            if (found.id().equals(refused.id())) {
                layouts.replace(refused, found.partitions());
                return refused.withPartitions(found.partitions());
            }
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_BUCKET) {
                throw Refusals.toS3(e);
            }
        }
        throw new RequestException(RequestError.NO_SUCH_BUCKET).with("BucketName", refused.name());
    }

    /** See {@link MetadataService#inBatches}. */
    <T> void inBatches(Bucket bucket, List<T> items, Function<T, String> key, int size, MetadataService.Batch<T> batch)
            throws RefusedException, RequestException {
        Deque<T> left = new ArrayDeque<>(items.stream()
                .sorted(Comparator.comparing(key, KeyOrder::compare))
                .toList());
        while (!left.isEmpty()) {
            int done = routed(bucket, key.apply(left.getFirst()), partition -> {
                List<T> some = left.stream()
                        .limit(size)
                        .takeWhile(item -> partition.contains(key.apply(item)))
                        .toList();
                batch.run(partition, some);
                return some.size();
            });
            for (int i = 0; i < done; i++) {
                left.removeFirst();
            }
        }
    }
}

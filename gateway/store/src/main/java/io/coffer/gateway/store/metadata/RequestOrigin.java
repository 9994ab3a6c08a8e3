package io.coffer.gateway.store.metadata;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Origin;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;

/** Carries the origin of a request to the commands that its thread submits. */
public final class RequestOrigin {
    private static final ThreadLocal<Sender> CURRENT = new ThreadLocal<>();

    private record Sender(Origin origin, String accessKey) {}

    /** The work of a request. */
    @FunctionalInterface
    public interface Task<T> {
        T run() throws RequestException, IOException;
    }

    private RequestOrigin() {}

    /** Whether the bucket records the origins of its changes. */
    public static boolean isRecordedBy(Bucket bucket) {
        return bucket.settings().hasChangeLog() || bucket.window().isOn();
    }

    public static <T> T during(Origin origin, String accessKey, Task<T> task) throws RequestException, IOException {
        CURRENT.set(new Sender(origin, accessKey));
        try {
            return task.run();
        } finally {
            CURRENT.remove();
        }
    }

    static PartitionRef addTo(Bucket bucket, PartitionRef partition) {
        Sender sender = isRecordedBy(bucket) ? CURRENT.get() : null;
        if (sender == null) {
            return partition;
        }
        PartitionRef signed = bucket.window().isOn() ? partition.signedBy(sender.accessKey()) : partition;
        return bucket.settings().hasChangeLog() ? signed.causedBy(sender.origin()) : signed;
    }
}

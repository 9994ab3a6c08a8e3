package io.coffer.metaserver.backup;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Changes;
import io.coffer.metaserver.image.MetadataImages;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** One set of images that is written to several disks. The images are released when the last copy has ended. Thread-safe. */
final class DiskRound {
    final MetadataImages images;
    final Moment moment;
    private final AtomicInteger users;

    /**
     * The time before images or a cut were taken.
     *
     * @param marks the clocks of the groups' reclaim queues
     */
    record Moment(long millis, long nanos, Map<GroupId, Long> marks) {
        /** Whether the metadata may have changed since. */
        boolean hasChanges(Changes changes) {
            return Stream.of(Changes.Kind.values())
                    .anyMatch(kind -> changes.calm(kind).toNanos() < System.nanoTime() - nanos);
        }

        /** Whether the marks keep the deleted data of all these groups. A forked group has the marks of the others. */
        boolean coversAll(Collection<GroupId> groups) {
            return groups.stream().allMatch(group -> group.isForked() || marks.containsKey(group));
        }
    }

    DiskRound(MetadataImages images, Moment moment, int copies) {
        this.images = images;
        this.moment = moment;
        this.users = new AtomicInteger(copies);
    }

    boolean hasEnded() {
        return users.get() == 0;
    }

    void endCopy() {
        if (users.decrementAndGet() == 0) {
            images.close();
        }
    }
}

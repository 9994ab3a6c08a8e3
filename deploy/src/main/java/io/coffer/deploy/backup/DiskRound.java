package io.coffer.deploy.backup;

import io.coffer.common.id.GroupId;
import io.coffer.metaserver.image.MetadataImages;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** One set of images that is written to several disks. They give their space back when the last copy has ended. Thread-safe. */
final class DiskRound {
    final MetadataImages images;
    final Moment moment;
    private final AtomicInteger users;

    /**
     * The time before the images were taken.
     *
     * @param marks the clocks of the groups' reclaim queues
     */
    record Moment(long millis, long nanos, Map<GroupId, Long> marks) {}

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

package io.coffer.gateway.store.tier;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.placement.BackgroundRoom;
import java.nio.ByteBuffer;
import java.util.List;

/** Refuses the orders that would bring more bytes back from remote tiers than fit. The error is InsufficientStorage. Thread-safe; blocks. */
public record ReturnRoom(MetadataService metadata, ClassCatalog classes) {
    /** The share of the tiers in a larger bucket is estimated from so many pages of its runs. */
    private static final int MAX_PAGES = 100;

    public boolean mayLocksFetch() throws RequestException {
        return classes.recent().stream().anyMatch(StorageClass::refusesLocked);
    }

    /** @param forLock whether the bytes may stay in a tier that locks them */
    public void requireFor(String policy, ObjectVersion version, boolean forLock) throws RequestException {
        long id = ClassMark.of(version.attributes()).id();
        if (id != 0
                && classes.recent().stream()
                        .anyMatch(one ->
                                one.id().value() == id && (forLock ? one.refusesLocked() : one.tier() != null))) {
            require(policy, version.size());
        }
    }

    /** Returns the bytes that a first recovery window would fetch. */
    public long requireForWindow(String policy, Bucket bucket, long storedBytes)
            throws RefusedException, RequestException {
        List<StorageClass> tiers =
                classes.all().stream().filter(StorageClass::refusesLocked).toList();
        long bytes = tiers.isEmpty() ? 0 : metadata.following(bucket, now -> bytesIn(tiers, now, storedBytes));
        require(policy, bytes);
        return bytes;
    }

    private long bytesIn(List<StorageClass> tiers, Bucket bucket, long storedBytes)
            throws RefusedException, RequestException {
        long seen = 0;
        long remote = 0;
        boolean isWhole = true;
        for (Partition partition : bucket.partitions()) {
            ByteBuffer position = ByteBuffer.allocate(0);
            int pages = Math.ceilDiv(MAX_PAGES, bucket.partitions().size());
            do {
                FoundRuns page = metadata.query(
                        partition.group(),
                        new FindRuns(
                                MetadataService.ref(bucket, partition),
                                "",
                                position,
                                Long.MAX_VALUE,
                                false,
                                Query.MAX_PAGE));
                for (FoundRun run : page.runs()) {
                    seen += run.stored().length();
                    remote += tiers.stream().anyMatch(tier -> run.isIn(tier.id()))
                            ? run.stored().length()
                            : 0;
                }
                position = page.next();
            } while (position.hasRemaining() && --pages > 0);
            isWhole &= !position.hasRemaining();
        }
        return isWhole || seen == 0 ? remote : (long) ((double) remote / seen * storedBytes);
    }

    private void require(String policy, long bytes) throws RequestException {
        if (bytes == 0) {
            return;
        }
        long room = BackgroundRoom.Work.GROWING.freeBytes(classes.map(), policy);
        if (bytes > room) {
            throw new RequestException(
                    RequestError.INSUFFICIENT_STORAGE,
                    "This would bring %s back from a remote tier, but the disks have room for only %s beside the writes of clients. An operator can add disks."
                            .formatted(
                                    DataSize.ofBytes(bytes).rounded(),
                                    DataSize.ofBytes(room).rounded()));
        }
    }
}

package io.coffer.gateway.store.tier;

import io.coffer.common.checksum.Checksummer;
import io.coffer.common.checksum.Md5;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A remote tier whose owner was checked a moment ago, so that it may be changed. Thread-safe; blocks. */
public final class OwnedTier {

    private static final Logger LOG = LoggerFactory.getLogger(OwnedTier.class);

    private static final int DELETIONS_AT_A_TIME = 8;
    private static final int KEPT_BYTES = 256 << 10;

    private final VolumeId id;
    private final String remoteClass;
    private final TierBucket bucket;
    private final TierCounts counts;

    /**
     * A page of the tier's extents.
     *
     * @param archived those of them that the remote lists as archived
     * @param next the position of the next page; empty after the last
     */
    public record Page(List<TierObject> objects, Set<TierObject> archived, String next) {}

    OwnedTier(VolumeId id, String remoteClass, TierBucket bucket, TierCounts counts) {
        this.id = id;
        this.remoteClass = remoteClass;
        this.bucket = bucket;
        this.counts = counts;
    }

    public VolumeId id() {
        return id;
    }

    /**
     * Stores an extent, and returns whether the commit took it. The remote has verified the digest of the bytes by then, and has given their
     * end back, or their length if it has archived them. An object that certainly does not count is deleted.
     *
     * @param notes let people trace the object
     * @param lock the object has it before the commit
     * @throws ChunkException if the source cannot be read
     */
    public boolean store(
            TierObject object,
            TierObject.Source source,
            Map<String, String> notes,
            TierLock lock,
            ExtentCopier.Commit commit)
            throws ChunkException, RemoteException, RefusedException, RequestException {
        Supplier<InputStream> bytes = encoded(object, source);
        String md5 = digest(bytes);
        boolean mayCount = false;
        try {
            bucket.put(object.name(), new TierBucket.Content(object.size(), md5, bytes, remoteClass, notes));
            counts.written.add(object.length());
            if (!StorageClass.Tier.isArchiveClass(remoteClass)) {
                object.read(bucket, object.length() - 1, 1);
            } else if (bucket.head(object.name()).size() != object.size()) {
                throw new RemoteException("the remote shows another length of " + object.name());
            }
            lock(object, lock);
            mayCount = true;
            mayCount = commit.run();
            return mayCount;
        } catch (RefusedException e) {
            mayCount = ExtentCopier.mayHaveTaken(e);
            throw e;
        } finally {
            if (!mayCount) {
                discard(object);
            }
        }
    }

    /** Makes the lock of an object at least as strong as the given one. */
    public void lock(TierObject object, TierLock lock) throws RemoteException, RequestException {
        if (!lock.equals(TierLock.NONE)) {
            bucket.lock(object.name(), lock);
        }
    }

    /** The digest must precede the bytes, so a long object is read twice. A short one is kept in memory. */
    private static Supplier<InputStream> encoded(TierObject object, TierObject.Source source) throws ChunkException {
        if (object.length() > KEPT_BYTES || source.needsSecondPass()) {
            return () -> object.encode(source);
        }
        try (InputStream stream = object.encode(source)) {
            byte[] bytes = stream.readNBytes((int) object.size());
            return () -> new ByteArrayInputStream(bytes);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static ChunkException unreadable(IOException e) {
        return e instanceof ChunkException chunk
                ? chunk
                : new ChunkException(ChunkError.UNAVAILABLE, String.valueOf(e.getMessage()), e);
    }

    private static String digest(Supplier<InputStream> encoded) throws ChunkException {
        Checksummer md5 = Md5.newChecksummer();
        byte[] piece = new byte[TierObject.BLOCK];
        try (InputStream bytes = encoded.get()) {
            for (int count = bytes.read(piece); count >= 0; count = bytes.read(piece)) {
                md5.update(ByteBuffer.wrap(piece, 0, count));
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        return Base64.getEncoder().encodeToString(md5.digest());
    }

    private void discard(TierObject object) {
        try {
            bucket.delete(object.name());
        } catch (RemoteException | RequestException e) {
            LOG.debug("the remote object {} is left to the search for orphans: {}", object.name(), e.getMessage());
        }
    }

    /** After a failure, some of the objects may be gone. One that a retention keeps is left to the search for orphans. */
    public void delete(List<TierObject> objects) throws RemoteException {
        if (!objects.isEmpty()) {
            Parallel.forEach("tier deletion", DELETIONS_AT_A_TIME, objects, object -> {
                try {
                    counts.deleted.add(bucket.delete(object.name()) ? object.length() : 0);
                } catch (RequestException e) {
                    throw new RemoteException(String.valueOf(e.getMessage()));
                }
            });
        }
    }

    /** @param after empty for the first page */
    public Page list(String after) throws RemoteException, RequestException {
        return list(bucket, after);
    }

    static Page list(TierBucket bucket, String after) throws RemoteException, RequestException {
        List<TierBucket.Listed> listed = bucket.list(after);
        return new Page(
                listed.stream().flatMap(one -> TierObject.parse(one).stream()).toList(),
                listed.stream()
                        .filter(TierBucket.Listed::archived)
                        .flatMap(one -> TierObject.parse(one).stream())
                        .collect(Collectors.toSet()),
                listed.isEmpty() ? "" : listed.getLast().name());
    }

    /** Lets another cluster use the place. */
    public void giveUp() throws RemoteException, RequestException {
        bucket.delete(TierOwner.NAME);
    }
}

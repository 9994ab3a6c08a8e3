package io.coffer.gateway.store.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.metaserver.state.content.Content;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * A remote tier in memory, whose calls can fail before or after they take effect.
 *
 * <p>Its classes GLACIER and DEEP_ARCHIVE follow Amazon's API reference of RestoreObject and HeadObject, and "Working with archived objects" in its
 * user guide: an object is archived at once, a read gets InvalidObjectState until a restore has ended and after it has expired, a second order gets
 * RestoreAlreadyInProgress, and expedited retrievals are absent from DEEP_ARCHIVE and may lack capacity elsewhere.
 */
public final class MemoryTierBucket implements TierBucket {

    private static final int PAGE = 5;

    public final ConcurrentSkipListMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    public final Map<String, Map<String, String>> notes = new ConcurrentHashMap<>();
    public final Map<String, TierLock> locks = new ConcurrentHashMap<>();
    public volatile boolean hasObjectLock;
    public volatile boolean isNamedInSettings;
    public volatile String obstacleToVersions = "";

    /** The objects whose reads are refused. */
    public final Set<String> denied = ConcurrentHashMap.newKeySet();

    public final AtomicInteger reads = new AtomicInteger();

    /** The objects that a rule of the remote has archived. Only the first kind shows that in a listing. */
    public final Set<String> archived = ConcurrentHashMap.newKeySet();

    public final Set<String> archivedUnlisted = ConcurrentHashMap.newKeySet();

    private final Map<String, String> classes = new ConcurrentHashMap<>();
    private final Map<String, Access> restores = new ConcurrentHashMap<>();

    /** The retrievals that it would charge for. */
    public final List<Retrieval> retrievals = new CopyOnWriteArrayList<>();

    public final AtomicInteger heads = new AtomicInteger();
    public volatile boolean mayRestore = true;
    public volatile boolean hasExpeditedCapacity = true;

    /** Is asked before and after each call. */
    public volatile BooleanSupplier fails = () -> false;

    public volatile Runnable afterPut = () -> {};

    private void mayFail() throws RemoteException {
        if (fails.getAsBoolean()) {
            throw new RemoteException("the line was cut");
        }
    }

    /** The names of all objects but that of the owner. */
    public List<String> extents() {
        return objects.keySet().stream()
                .filter(name -> !name.equals(TierOwner.NAME))
                .toList();
    }

    @Override
    public void put(String name, Content content) throws RemoteException {
        mayFail();
        try (InputStream body = content.body().get()) {
            byte[] bytes = body.readAllBytes();
            assertThat(bytes).hasSize((int) content.length());
            assertThat(Base64.getEncoder()
                            .encodeToString(MessageDigest.getInstance("MD5").digest(bytes)))
                    .isEqualTo(content.md5Base64());
            objects.put(name, bytes);
            notes.put(name, content.notes());
            classes.put(name, content.remoteClass());
            restores.remove(name);
        } catch (IOException | GeneralSecurityException e) {
            throw new RemoteException(e.toString());
        }
        afterPut.run();
        mayFail();
    }

    @Override
    public byte[] get(String name, long offset, int length) throws RemoteException {
        mayFail();
        reads.incrementAndGet();
        if (denied.contains(name)) {
            throw new RemoteException(403, "AccessDenied", "");
        }
        byte[] bytes = objects.get(name);
        if (bytes == null) {
            throw new RemoteException(404, "NoSuchKey", "");
        }
        if (archived.contains(name) || archivedUnlisted.contains(name) || accessOf(name) != Access.READABLE) {
            throw new RemoteException(403, "InvalidObjectState", "");
        }
        return Arrays.copyOfRange(bytes, (int) offset, (int) Math.min(bytes.length, offset + length));
    }

    private boolean hasArchiveClass(String name) {
        return List.of("GLACIER", "DEEP_ARCHIVE").contains(classes.getOrDefault(name, ""));
    }

    private Access accessOf(String name) {
        return hasArchiveClass(name) ? restores.getOrDefault(name, Access.ARCHIVED) : Access.READABLE;
    }

    @Override
    public Head head(String name) throws RemoteException {
        mayFail();
        heads.incrementAndGet();
        byte[] bytes = objects.get(name);
        if (bytes == null) {
            throw new RemoteException(404, "", "");
        }
        return new Head(bytes.length, accessOf(name));
    }

    @Override
    public void restore(String name, int days, Retrieval retrieval) throws RemoteException {
        mayFail();
        assertThat(days).isPositive();
        if (!mayRestore) {
            throw new RemoteException(403, "AccessDenied", "");
        }
        if (!objects.containsKey(name)) {
            throw new RemoteException(404, "NoSuchKey", "");
        }
        if (!hasArchiveClass(name)) {
            throw new RemoteException(403, "InvalidObjectState", "");
        }
        if (accessOf(name) == Access.RESTORING) {
            throw new RemoteException(409, "RestoreAlreadyInProgress", "");
        }
        if (retrieval == Retrieval.EXPEDITED && classes.get(name).equals("DEEP_ARCHIVE")) {
            throw new RemoteException(400, "InvalidArgument", "");
        }
        if (retrieval == Retrieval.EXPEDITED && !hasExpeditedCapacity) {
            throw new RemoteException(503, "GlacierExpeditedRetrievalNotAvailable", "");
        }
        if (restores.putIfAbsent(name, Access.RESTORING) == null) {
            retrievals.add(retrieval);
        }
        mayFail();
    }

    public void finishRestores() {
        restores.replaceAll((_, _) -> Access.READABLE);
    }

    public void expireRestores() {
        restores.values().removeIf(Access.READABLE::equals);
    }

    @Override
    public boolean delete(String name) throws RemoteException {
        mayFail();
        if (locks.getOrDefault(name, TierLock.NONE).compliance()) {
            return false;
        }
        objects.remove(name);
        mayFail();
        return true;
    }

    @Override
    public List<Listed> list(String after) throws RemoteException {
        mayFail();
        return objects.tailMap(after, false).entrySet().stream()
                .limit(PAGE)
                .map(one -> new Listed(
                        one.getKey(),
                        one.getValue().length,
                        archived.contains(one.getKey()) || hasArchiveClass(one.getKey())))
                .toList();
    }

    @Override
    public Versioning testVersioning() {
        return new Versioning(hasObjectLock, false, obstacleToVersions);
    }

    @Override
    public boolean mayHoldLocked() {
        return isNamedInSettings;
    }

    @Override
    public boolean mayHoldLockedAt(String endpoint, String accessKey) {
        return false;
    }

    @Override
    public void lock(String name, TierLock lock) throws RemoteException {
        mayFail();
        if (!hasObjectLock || !isNamedInSettings || !objects.containsKey(name)) {
            throw new RemoteException("the object cannot be locked");
        }
        locks.merge(name, lock, TierLock::and);
        mayFail();
    }
}

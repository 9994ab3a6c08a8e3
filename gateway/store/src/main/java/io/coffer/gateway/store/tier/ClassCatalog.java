package io.coffer.gateway.store.tier;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Sites;
import io.coffer.common.concurrent.Activity;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The storage classes that operators have defined. Thread-safe. */
public final class ClassCatalog {

    /** Other gateways give new objects a changed class after this time. */
    private static final Duration CACHED_FOR = Duration.ofSeconds(2);

    private final ClusterMapCache maps;
    private final NamedValue<List<StorageClass>, RequestException> stored;
    private final Activity assignments;
    private volatile @Nullable Cached cached;

    private record Cached(List<StorageClass> all, long readNanos) {}

    ClassCatalog(MetadataService metadata, ClusterMapCache maps, Ticker ticker) {
        this.maps = maps;
        this.stored = StorageClass.stored(metadata);
        this.assignments = new Activity(ticker);
    }

    /** The uploads through this gateway that name a class. Their keys join the queue of moves when they commit. */
    public Activity assignments() {
        return assignments;
    }

    /** All classes as they are stored now. */
    public List<StorageClass> all() throws RequestException {
        List<StorageClass> all = stored.read().value();
        cached = new Cached(all, System.nanoTime());
        return all;
    }

    /** All classes as they were stored at most two seconds ago. */
    public List<StorageClass> recent() throws RequestException {
        Cached known = cached;
        return known != null && System.nanoTime() - known.readNanos() < CACHED_FOR.toNanos() ? known.all() : all();
    }

    ClusterMap map() throws RequestException {
        return maps.get();
    }

    /** The place of a tier never changes, so a cached definition of any age will do. */
    Optional<StorageClass> withId(VolumeId id) throws RequestException {
        Cached known = cached;
        Optional<StorageClass> found = known == null ? Optional.empty() : withId(known.all(), id.value());
        return found.isPresent() ? found : withId(all(), id.value());
    }

    private static Optional<StorageClass> withId(List<StorageClass> classes, long id) {
        return classes.stream().filter(one -> one.id().value() == id).findFirst();
    }

    /** The class in which a bucket keeps the bytes of a version with this class id; empty for the bucket's own policy. */
    public Optional<StorageClass> placeOf(Bucket bucket, List<StorageClass> classes, long id) throws RequestException {
        Optional<StorageClass> found = withId(classes, id).filter(StorageClass::isActive);
        return found.isPresent() && staysInSites(bucket, found.get()) ? found : Optional.empty();
    }

    /** Marks the attributes of a new version with the class that they name. The error is InvalidStorageClass. */
    public ObjectAttributes assign(Bucket bucket, ObjectAttributes attributes) throws RequestException {
        String name = ClassMark.nameIn(attributes);
        if (name.isEmpty() && ClassMark.of(attributes).id() == 0) {
            return attributes;
        }
        Optional<StorageClass> found = name.isEmpty() ? Optional.empty() : active(name);
        if (name.isEmpty()
                || (StorageClasses.isLabel(name) && (found.isEmpty() || !staysInSites(bucket, found.get())))) {
            return ClassMark.NONE.onto(attributes, name);
        }
        ClassMark mark = require(bucket, name).mark();
        assignments.note();
        return mark.onto(attributes, name);
    }

    /** The class with this name, if it takes objects. */
    public Optional<StorageClass> active(String name) throws RequestException {
        Cached known = cached;
        boolean isFresh = known != null && System.nanoTime() - known.readNanos() < CACHED_FOR.toNanos();
        Predicate<StorageClass> isSought = one -> one.isActive() && one.name().equals(name);
        boolean isKnown = known != null
                && isFresh
                && (StorageClasses.isLabel(name) || known.all().stream().anyMatch(isSought));
        return (known != null && isKnown ? known.all() : all())
                .stream().filter(isSought).findFirst();
    }

    /** Whether a new object of a bucket may name a class. */
    public boolean takes(Bucket bucket, String name) throws RequestException {
        if (StorageClasses.isLabel(name)) {
            return true;
        }
        Optional<StorageClass> found = active(name);
        return found.isPresent() && staysInSites(bucket, found.get());
    }

    /**
     * The policy under which a new version is written: that of its class if this uses other disks, so that its bytes never fill the disks of the bucket.
     * A version that may be locked is left to the job that moves it, because only that job refuses a weaker protection.
     */
    public String policyFor(Bucket bucket, ObjectAttributes attributes) throws RequestException {
        long id = ClassMark.of(attributes).id();
        boolean mayBeLocked = bucket.settings().partition().lock().enabled()
                || bucket.window().isOn();
        String own = id == 0 || mayBeLocked
                ? ""
                : placeOf(bucket, recent(), id).map(StorageClass::policy).orElse("");
        return own.isEmpty() || diskClasses(own).equals(diskClasses(bucket.policy())) ? bucket.policy() : own;
    }

    private List<DiskClass> diskClasses(String policy) throws RequestException {
        return maps.policy(policy)
                .map(known -> List.of(known.largeClass(), known.smallClass()))
                .orElse(List.of(DiskClass.DEFAULT, DiskClass.DEFAULT));
    }

    /** A class that takes the objects of a bucket. The error is InvalidStorageClass. */
    public StorageClass require(Bucket bucket, String name) throws RequestException {
        StorageClass found = active(name).orElseThrow(() -> StorageClasses.invalid(name));
        if (!staysInSites(bucket, found)) {
            throw StorageClasses.invalid(
                    name, "it would store data outside the sites of the bucket's protection policy");
        }
        return found;
    }

    private boolean staysInSites(Bucket bucket, StorageClass wanted) throws RequestException {
        Sites sites = maps.sitesOf(bucket.policy());
        return sites.isAny() || sites.include(maps.sitesOf(wanted.policy()));
    }

    void update(NamedValue.Change<List<StorageClass>, RuntimeException, RequestException> change)
            throws RefusedException, RequestException {
        cached = new Cached(stored.update(change).value(), System.nanoTime());
    }
}

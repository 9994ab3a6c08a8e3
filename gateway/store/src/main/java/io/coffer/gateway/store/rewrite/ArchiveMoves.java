package io.coffer.gateway.store.rewrite;

import io.coffer.common.id.VersionId;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.ReplicationRules;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.object.ObjectLookup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Moves runs to the place of their class, and holds back the versions that a remote archive makes wait. Bytes leave an archive only after its
 * restore, and their version keeps its class until then, so that clients know that they cannot read it. Bytes enter an archive only when
 * replication no longer needs them. Used by one thread.
 */
final class ArchiveMoves {

    private static final Duration WAIT_FOR_REPLICATION = Duration.ofSeconds(10);

    private final Rewrites rewrites;
    private final ArchiveWaits waits;

    /** @param waiting the keys that have to be moved again, each with the time from which that is worthwhile */
    record Moved(RunRewriter.Result result, Map<String, Long> waiting) {}

    private record Version(String key, long sequence) {
        static Version of(FoundRun run) {
            return new Version(run.key(), run.version());
        }
    }

    ArchiveMoves(Rewrites rewrites, ArchiveWaits waits) {
        this.rewrites = rewrites;
        this.waits = waits;
    }

    Moved place(Bucket bucket, Partition partition, Optional<StorageClass> wanted, List<FoundRun> found)
            throws JobException, RefusedException, RequestException {
        boolean enters = wanted.filter(StorageClass::isRemoteArchive).isPresent();
        // The completion of an upload queues its key again, and an aborted one should not be paid for.
        List<FoundRun> runs =
                found.stream().filter(run -> !enters || run.version() != 0).toList();
        Map<Version, Long> held = new HashMap<>();
        if (enters) {
            holdUnreplicated(bucket, wanted.orElseThrow(), runs, held);
        }
        List<FoundRun> leaving = new ArrayList<>();
        for (FoundRun run : runs) {
            if (run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                    && rewrites.copier.isInArchive(slice)
                    && !stays(run, wanted)) {
                leaving.add(run);
            }
        }
        RunRewriter.Result refused = holdUnrestored(partition, leaving, held);
        leaving.removeIf(run -> held.containsKey(Version.of(run)));
        rewrites.dropClass(bucket, partition, recalled(leaving));
        RunRewriter.Result result = rewrites.place(
                bucket,
                partition,
                wanted,
                runs.stream().filter(run -> !held.containsKey(Version.of(run))).toList());
        Map<String, Long> waiting = new HashMap<>();
        held.forEach((version, millis) -> waiting.merge(version.key(), millis, Math::min));
        return new Moved(result.and(refused), waiting);
    }

    private static boolean stays(FoundRun run, Optional<StorageClass> wanted) {
        return wanted.filter(tier -> run.isIn(tier.id()) && !Rewrites.isRefused(run, tier))
                .isPresent();
    }

    private void holdUnreplicated(Bucket bucket, StorageClass archive, List<FoundRun> runs, Map<Version, Long> held)
            throws RefusedException, RequestException {
        Set<Version> entering = runs.stream()
                .filter(run -> !run.isIn(archive.id()) && !Rewrites.isRefused(run, archive))
                .map(Version::of)
                .collect(Collectors.toSet());
        BucketDocumentReply stored = entering.isEmpty() || bucket.settings().revisionOf(DocumentKind.SUBSCRIPTIONS) == 0
                ? null
                : rewrites.buckets.stored(bucket, DocumentKind.SUBSCRIPTIONS);
        if (stored == null || stored.content() == null) {
            return;
        }
        ReplicationRules rules = ReplicationRules.of(Subscription.decode(stored.content()));
        for (Version version : rules.destinations().isEmpty() ? Set.<Version>of() : entering) {
            if (isOwed(bucket, rules, version)) {
                held.put(version, rewrites.clock.millis() + WAIT_FOR_REPLICATION.toMillis());
            }
        }
    }

    private boolean isOwed(Bucket bucket, ReplicationRules rules, Version named) throws RequestException {
        try {
            ObjectVersion version = new ObjectLookup(rewrites.metadata)
                    .find(bucket, named.key(), new VersionSelector.Exact(new VersionId(named.sequence())));
            return version != null
                    && rules.destinations().stream()
                            .anyMatch(to -> to.isOutstanding(version, false) && to.isOwed(version));
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_VERSION && e.error() != RequestError.NO_SUCH_BUCKET) {
                throw e;
            }
            return false;
        }
    }

    /** Returns the keys whose restore the remote has refused as failures. */
    private RunRewriter.Result holdUnrestored(Partition partition, List<FoundRun> leaving, Map<Version, Long> held)
            throws JobException, RefusedException, RequestException {
        RunRewriter.Result refused = RunRewriter.Result.NOTHING;
        for (Retrieval retrieval : List.of(Retrieval.STANDARD, Retrieval.BULK)) {
            List<FoundRun> needed = new ArrayList<>();
            for (FoundRun run : leaving) {
                if (retrievalOf(run) == retrieval
                        && rewrites.rewriter
                                .nearest(partition.group(), new RunSource(List.of(run)), sliceOf(run))
                                .volume()
                                .isTier()) {
                    needed.add(run);
                }
            }
            ArchiveWaits.Awaited awaited =
                    waits.order(needed.stream().map(ArchiveMoves::sliceOf).toList(), retrieval);
            Set<String> keys = new HashSet<>();
            for (FoundRun run : needed) {
                if (awaited.extents().contains(sliceOf(run).extent())) {
                    held.put(Version.of(run), awaited.nextMillis());
                    keys.add(run.key());
                }
            }
            if (!awaited.problem().isEmpty()) {
                refused = refused.and(new RunRewriter.Result(
                        0, keys, "an object cannot leave its archive, because " + awaited.problem(), List.of()));
            }
        }
        return refused;
    }

    /** The cheapest retrieval will do, unless a lock waits, or the version has a class that promises its bytes at once. */
    private static Retrieval retrievalOf(FoundRun run) {
        return hasClassOfItsTier(run) && !run.isLocked() ? Retrieval.BULK : Retrieval.STANDARD;
    }

    private static boolean hasClassOfItsTier(FoundRun run) {
        return run.storageClass() == sliceOf(run).volume().value();
    }

    /** The runs whose versions {@link Recall} has left their class. */
    private List<FoundRun> recalled(List<FoundRun> leaving) throws RequestException {
        if (leaving.isEmpty()) {
            return List.of();
        }
        Set<Long> closed = rewrites.tiers.classes().all().stream()
                .filter(one -> !one.isActive())
                .map(one -> one.id().value())
                .collect(Collectors.toSet());
        return leaving.stream()
                .filter(run -> hasClassOfItsTier(run) && closed.contains(run.storageClass()))
                .toList();
    }

    private static ExtentSlice sliceOf(FoundRun run) {
        return ((DataRun.ExtentRun) run.stored()).slice();
    }
}

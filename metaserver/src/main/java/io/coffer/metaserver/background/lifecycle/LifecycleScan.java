package io.coffer.metaserver.background.lifecycle;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.ObjectCommand.DeleteObjects;
import io.coffer.common.metadata.object.ObjectQuery.ListVersions;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.VersionsPage;
import io.coffer.common.metadata.recovery.AbandonedPeriods;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.replica.ReplicationRules;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand.AbortUpload;
import io.coffer.common.metadata.upload.UploadQuery.ListUploads;
import io.coffer.common.metadata.upload.UploadsPage;
import io.coffer.metaserver.background.step.Calls;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One walk over a partition with a bucket's rules and abandoned periods: all versions, then all uploads. Expired items are removed by the
 * commands that clients use, on the condition that they are unchanged. So a step whose outcome is unknown is simply
 * repeated, and newer writes survive. Used by one thread at a time.
 */
final class LifecycleScan {
    private final Calls calls;
    private final Bucket bucket;
    private final Partition partition;
    private final PartitionRef ref;
    private final LifecycleRules rules;
    private final LifecycleDay day;
    private final LifecycleTally tally;
    private final VersionJudge judge;
    private final AbandonmentJudge abandonmentJudge;
    private final TransitionJudge transitionJudge;
    private final boolean isWhole;
    private final String prefix;

    /** The transitions of the page that was read last. They follow its removals, so that nothing is moved only to be deleted. */
    private final Deque<ClassChange> transitions = new ArrayDeque<>();

    /** The pending removals from the last page. */
    private final Deque<LifecycleRemoval> removals = new ArrayDeque<>();

    /** The newest versions that go for good. They wait until the older versions of their keys are known to be gone. */
    private final Deque<LifecycleRemoval> lastRemovals = new ArrayDeque<>();

    /** The keys for which a removal was refused. Their newest versions stay until the next walk. */
    private final Set<String> refusedKeys = new HashSet<>();

    private final Deque<Upload> aborts = new ArrayDeque<>();
    private ReplicationRules replication = ReplicationRules.NONE;
    private boolean versionsDone;
    private boolean uploadsDone;
    private @Nullable ObjectVersion lastVersion;
    private @Nullable Upload lastUpload;

    /** The key before that of the last version; empty if there is none. */
    private String previousKey;

    /** All versions up to this key were judged, and their removals are done. Empty at the beginning. */
    private String completeKey;

    /** Where the last page stopped on its way. */
    private ByteBuffer resume = Query.BEGIN;

    /** @param afterKey the key behind which it begins; empty for all */
    LifecycleScan(
            Calls calls,
            Bucket bucket,
            Partition partition,
            LifecycleRules rules,
            List<AbandonedPeriods.Period> abandoned,
            LifecycleDay day,
            LifecycleTally tally,
            String afterKey) {
        previousKey = afterKey;
        completeKey = afterKey;
        isWhole = afterKey.isEmpty();
        this.calls = calls;
        this.bucket = bucket;
        this.partition = partition;
        this.rules = rules;
        this.day = day;
        this.tally = tally;
        ref = new PartitionRef(bucket.id(), partition.id(), partition.epoch());
        judge = new VersionJudge(rules, day, this::isUnreplicated, this::enqueue);
        abandonmentJudge = new AbandonmentJudge(abandoned, day, this::isUnreplicated, this::enqueue);
        transitionJudge = new TransitionJudge(rules, day, bucket.window().isOn());
        prefix = abandoned.isEmpty() ? rules.commonPrefix() : "";
        versionsDone =
                !rules.concernsVersions() && (abandoned.isEmpty() || bucket.versioning() == Versioning.UNVERSIONED);
        uploadsDone = !rules.concernsUploads() && abandoned.isEmpty();
    }

    private boolean isUnreplicated(ObjectVersion version) {
        return replication.isOutstanding(version);
    }

    private void enqueue(LifecycleRemoval removal) {
        (removal.uncoversOlder() ? lastRemovals : removals).add(removal);
    }

    /** Whether the finished scan has seen the whole partition, and nothing of the abandoned periods. */
    boolean hasMetNothingAbandoned() {
        return isWhole && !abandonmentJudge.hasFound();
    }

    /** The key behind which another scan can continue this one. The versions of a key are judged together, so it is never inside a key. */
    String completeKey() {
        return completeKey;
    }

    /** Whether the work of the last page is done. */
    private boolean readsNext() {
        return removals.isEmpty() && lastRemovals.isEmpty() && transitions.isEmpty() && aborts.isEmpty();
    }

    /** The removals for which the next step counts; 0 if it reads. Every command counts for several, because it costs a sync. */
    int nextRemovals() {
        int perCommand = LifecycleLimits.REMOVED_PER_STEP / LifecycleLimits.ABORTED_PER_STEP;
        int versions = removals.isEmpty() ? lastRemovals.size() : removals.size();
        versions = versions > 0 ? versions : transitions.size();
        return readsNext()
                ? 0
                : Math.clamp(
                        versions > 0 ? versions : aborts.size() * (long) perCommand,
                        perCommand,
                        LifecycleLimits.REMOVED_PER_STEP);
    }

    /** Removes some of what was found, or reads the next page. DONE at the end. */
    Step.Progress step() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!removals.isEmpty()) {
            remove(removals);
            lastRemovals.removeIf(this::mustStay);
        } else if (!lastRemovals.isEmpty()) {
            remove(lastRemovals);
        } else if (!transitions.isEmpty()) {
            transition();
        } else if (!aborts.isEmpty()) {
            abort();
        } else if (!versionsDone) {
            readVersions();
        } else if (!uploadsDone) {
            readUploads();
        }
        return readsNext() && versionsDone && uploadsDone ? Step.Progress.DONE : Step.Progress.MORE;
    }

    private void readVersions() throws MetadataUnavailableException, RefusedException, InterruptedException {
        ObjectVersion last = lastVersion;
        completeKey = previousKey; // A page is read only when no removal is left.
        List<StorageClass> classes = rules.concernsTransitions()
                ? StorageClass.stored(calls.systemGroup()).read().value()
                : List.of();
        boolean locksBind = bucket.settings().partition().lock().enabled()
                || bucket.window().isOn();
        List<StorageClass> forLocked = classes.stream()
                .filter(one -> !locksBind || !one.refusesLocked())
                .toList();
        VersionsPage page = calls.ask(
                partition.group(),
                new ListVersions(
                        ref,
                        prefix,
                        "",
                        last == null ? completeKey : last.key(),
                        last == null ? null : new VersionSelector.Exact(last.version()),
                        Query.MAX_PAGE,
                        true,
                        resume));
        resume = page.resume();
        replication = bucket.settings().hasChangeLog() ? replication() : ReplicationRules.NONE;
        long now = calls.trustedNow();
        for (Entry<ObjectVersion> entry : page.entries()) {
            if (entry instanceof Entry.Item<ObjectVersion>(ObjectVersion version)) {
                judge.show(version, now);
                abandonmentJudge.show(version, now);
                transitionJudge.show(version, classes, forLocked, now).ifPresent(transitions::add);
                if (lastVersion != null && !lastVersion.key().equals(version.key())) {
                    previousKey = lastVersion.key();
                }
                lastVersion = version;
            }
        }
        tally.looked(page.entries().size());
        if (!page.truncated()) {
            judge.end(now);
            abandonmentJudge.end(now);
            versionsDone = true;
        }
        // Only the last key of the page before can go on in this one.
        refusedKeys.removeIf(key -> last == null || !key.equals(last.key()));
        lastRemovals.removeIf(this::mustStay);
    }

    /** The rules are read after each page, because they may change during a scan. */
    private ReplicationRules replication() throws MetadataUnavailableException, RefusedException, InterruptedException {
        return ReplicationRules.of(Subscription.decode(
                calls.ask(GroupId.SYSTEM, new BucketQuery.GetBucketDocument(bucket.id(), DocumentKind.SUBSCRIPTIONS))
                        .content()));
    }

    private boolean mustStay(LifecycleRemoval removal) {
        return refusedKeys.contains(removal.target().key());
    }

    private void readUploads() throws MetadataUnavailableException, RefusedException, InterruptedException {
        Upload last = lastUpload;
        UploadsPage page = calls.ask(
                partition.group(),
                new ListUploads(
                        ref,
                        prefix,
                        "",
                        last == null ? "" : last.key(),
                        last == null ? null : last.id(),
                        Query.MAX_PAGE,
                        resume));
        resume = page.resume();
        long now = calls.trustedNow();
        for (Entry<Upload> entry : page.entries()) {
            if (entry instanceof Entry.Item<Upload>(Upload upload)) {
                lastUpload = upload;
                LifecycleRules.Due due = rules.abort(upload.key(), upload.initiatedMillis(), day);
                if (abandonmentJudge.aborts(upload) || (due != null && due.millis() <= now)) {
                    aborts.add(upload);
                }
            }
        }
        tally.looked(page.entries().size());
        uploadsDone = !page.truncated();
    }

    /** Announced removals go into separate commands, which are signed as those of a rollback. */
    private void remove(Deque<LifecycleRemoval> queue)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        boolean announced = queue.element().kind() == LifecycleRemoval.Kind.ANNOUNCED;
        List<LifecycleRemoval> some = queue.stream()
                .filter(one -> (one.kind() == LifecycleRemoval.Kind.ANNOUNCED) == announced)
                .limit(LifecycleLimits.REMOVED_PER_STEP)
                .toList();
        List<DeleteReply> replies = calls.submit(
                        partition.group(),
                        new DeleteObjects(
                                announced ? ref.signedBy(BucketActivity.ROLLBACK) : ref,
                                some.stream().map(LifecycleRemoval::target).toList(),
                                bucket.versioning(),
                                bucket.owner()))
                .replies();
        for (int i = 0; i < some.size(); i++) {
            queue.remove(some.get(i));
            if (replies.get(i).refusal() == null) {
                tally.removed(some.get(i).kind());
            } else {
                refusedKeys.add(some.get(i).target().key());
                tally.kept();
            }
        }
    }

    private void transition() throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<ClassChange> some = transitions.stream()
                .limit(Math.min(LifecycleLimits.REMOVED_PER_STEP, TierCommand.MAX_KEYS))
                .toList();
        tally.transitioned(calls.submit(partition.group(), new TierCommand.SetClasses(ref, some))
                .count());
        some.forEach(_ -> transitions.remove());
    }

    /** One command each, which carry the upload's key; together they take no longer than the removals of a step. */
    private void abort() throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<Upload> some = new ArrayList<>(
                aborts.stream().limit(LifecycleLimits.ABORTED_PER_STEP).toList());
        for (Upload upload : some) {
            try {
                calls.submit(partition.group(), new AbortUpload(ref, upload.key(), upload.id()));
                tally.aborted();
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.NO_SUCH_UPLOAD) {
                    throw e;
                }
                tally.kept();
            }
            aborts.remove();
        }
    }
}

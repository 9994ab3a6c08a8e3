package io.coffer.metaserver.rules;

import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.rules.ModelBucket.Piece;
import io.coffer.metaserver.rules.ModelBucket.Version;
import io.coffer.metaserver.state.RowInvariants;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/** Compares all that a bucket group answers with a {@link ModelBucket}, and what was removed with the time it stays readable. */
@NullMarked
final class BucketChecks {
    private final TestGroup group;
    private final ModelBucket model;
    private final SplittableRandom random;
    private final Map<Long, Removed> removed = new HashMap<>();

    /** A version that is gone, with extents. */
    private record Removed(String key, List<Piece> content, long atMillis) {}

    BucketChecks(TestGroup group, ModelBucket model, SplittableRandom random) {
        this.group = group;
        this.model = model;
        this.random = random;
    }

    /** Is told of a version just before it is removed. */
    void remember(String key, Version version) {
        if (version.content().stream().anyMatch(piece -> piece.extent() != null)) {
            removed.put(version.sequence(), new Removed(key, version.content(), group.nowMillis()));
        }
    }

    /** Everything that can be read. */
    void all() throws RefusedException {
        try (Snapshot snapshot = group.snapshot()) {
            RowInvariants.check(snapshot);
        }
        assertThat(group.usage())
                .isEqualTo(new UsageReply(
                        model.objects(),
                        model.count(false),
                        model.count(true),
                        model.uploads.size(),
                        model.bytes(),
                        0,
                        0,
                        model.bytes()
                                - model.keys.values().stream()
                                        .flatMap(List::stream)
                                        .mapToLong(Version::size)
                                        .sum()));
        checkListings();
        for (Map.Entry<String, List<Version>> entry : model.keys.entrySet()) {
            for (Version version : entry.getValue()) {
                checkVersion(entry.getKey(), version);
            }
        }
        for (Map.Entry<Long, Removed> entry : removed.entrySet()) {
            checkRemoved(entry.getKey(), entry.getValue());
        }
    }

    private void checkListings() throws RefusedException {
        List<String> expected = new ArrayList<>();
        model.keys.forEach((key, versions) -> versions.forEach(version -> expected.add(key + " " + version.sequence()
                + (version == versions.getFirst() ? " latest" : "") + (version.nullVersion() ? " null" : "")
                + (version.marker() ? " marker" : ""))));
        List<String> found = group.ask(TestValues.listVersions(PARTITION, "", "", "", null, 1000)).entries().stream()
                .map(BucketChecks::item)
                .map(version -> version.key() + " " + version.version().sequence()
                        + (version.latest() ? " latest" : "") + (version.nullVersion() ? " null" : "")
                        + (version.deleteMarker() ? " marker" : ""))
                .toList();
        assertThat(found).isEqualTo(expected.subList(0, Math.min(expected.size(), 1000)));
        assertThat(group.ask(TestValues.listObjects(PARTITION, "", "", "", 1000)).entries().stream()
                        .map(BucketChecks::item)
                        .map(ObjectVersion::key))
                .isEqualTo(model.keys.keySet().stream()
                        .filter(key -> model.current(key) != null)
                        .toList());
        assertThat(group.ask(TestValues.listUploads(PARTITION, "", "", "", null, 1000))
                        .entries())
                .hasSize(Math.min(1000, model.uploads.size()));
    }

    private static ObjectVersion item(Reply.Entry<ObjectVersion> entry) {
        return ((Reply.Entry.Item<ObjectVersion>) entry).value();
    }

    private void checkVersion(String key, Version version) throws RefusedException {
        VersionSelector selector = new VersionSelector.Exact(new VersionId(version.sequence()));
        long size = version.size();
        long offset = size == 0 ? 0 : random.nextLong(size);
        long length = random.nextLong(size - offset + 1);
        ObjectReply reply = group.get(key, selector, new ByteSelection.Range(offset, length));
        assertThat(reply.version().etag()).isEqualTo(version.etag());
        assertThat(reply.version().size()).isEqualTo(size);
        assertThat(reply.version().latest())
                .isEqualTo(version == model.versions(key).getFirst());
        assertThat(reply.version().parts()).isEqualTo(version.parts().size());
        assertThat(ModelBucket.pieces(reply.runs()))
                .isEqualTo(
                        ModelBucket.normalized(ModelBucket.slice(model.forwarded(version.content()), offset, length)));
    }

    /** A removed version is readable for the grace, and never wrong. */
    private void checkRemoved(long sequence, Removed version) throws RefusedException {
        ObjectQuery.ReadRuns query =
                new ObjectQuery.ReadRuns(PARTITION, version.key(), new VersionId(sequence), 0, Long.MAX_VALUE);
        try {
            assertThat(ModelBucket.pieces(group.ask(query).runs()))
                    .isEqualTo(ModelBucket.normalized(model.forwarded(version.content())));
        } catch (RefusedException e) {
            assertThat(e.refusal()).isEqualTo(Refusal.NO_SUCH_KEY);
            assertThat(group.nowMillis() - version.atMillis())
                    .isGreaterThanOrEqualTo(StateLimits.RETIRE_GRACE.toMillis());
        }
    }

    /** Lets the grace pass and everything that was removed go. */
    void releaseEverything() throws RefusedException {
        group.pass(StateLimits.RETIRE_GRACE.toMillis() + 1);
        boolean more = true;
        while (more) {
            more = group.execute(new ReclaimCommand.ReleaseParts(100)).more();
        }
        removed.clear();
    }

    /**
     * Checks that exactly the unreferenced extents are on the queue, and then forgets them all.
     *
     * @param committed every extent that was ever committed and not forgotten
     */
    void reclaimed(Set<ExtentId> committed) throws RefusedException {
        Set<ExtentId> used = new HashSet<>();
        model.forwarded(model.pieces()).forEach(piece -> {
            if (piece.extent() != null) {
                used.add(piece.extent());
            }
        });
        Set<ExtentId> queued = new HashSet<>();
        while (true) {
            List<ExtentId> due = due();
            if (due.isEmpty()) {
                break;
            }
            queued.addAll(due);
            group.execute(new ReclaimCommand.ForgetExtents(due));
        }
        assertThat(queued).doesNotContainAnyElementsOf(used);
        List<ExtentId> unreferenced = group.ask(new ReclaimQuery.FindUnreferenced(List.copyOf(committed)))
                .extents();
        assertThat(unreferenced).doesNotContainAnyElementsOf(used);
        Set<ExtentId> all = new HashSet<>(used);
        all.addAll(unreferenced);
        assertThat(all).containsAll(committed);
    }

    /** Replaces mostly a recent stand-in, which versions still use. A second gateway that has coded it as well comes too late. */
    void replaceStandIn(Set<ExtentId> committed) throws RefusedException {
        List<ExtentSlice> waiting = group.standIns().extents();
        if (waiting.isEmpty()) {
            return;
        }
        int among = random.nextInt(4) == 0 ? waiting.size() : Math.min(3, waiting.size());
        ExtentId standIn =
                waiting.get(waiting.size() - 1 - random.nextInt(among)).extent();
        ReplaceStandIn command = group.replacement(standIn);
        group.execute(command);
        model.successors.put(standIn, command.coded());
        committed.add(command.coded());
        assertThat(group.execute(command)).isEqualTo(Reply.DONE);
        ReplaceStandIn late =
                new ReplaceStandIn(standIn, command.coded().successor(group.nowMillis(), random), command.volume());
        assertThat(TestGroup.refusal(() -> group.execute(late))).isEqualTo(Refusal.SOURCE_CHANGED);
    }

    /** Extents whose chunks can be deleted. */
    List<ExtentId> due() throws RefusedException {
        return group.ask(new ReclaimQuery.DueExtents(group.nowMillis(), 1000)).extents().stream()
                .map(ExtentSlice::extent)
                .toList();
    }

    /** Adds a version to the model, and remembers the one that it replaces. */
    void add(String key, Version version) {
        if (version.nullVersion()) {
            Version replaced = model.find(key, VersionSelector.NULL);
            if (replaced != null) {
                remember(key, replaced);
            }
        }
        model.add(key, version);
    }

    void remove(String key, Version version) {
        remember(key, version);
        model.remove(key, version);
    }
}

package io.coffer.gateway.store.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Composes and renames objects within one partition, by one command and without copying bytes. {@link Transfers} does it between partitions, and for scattered bytes. Thread-safe. */
record Rearrangements(
        MetadataService metadata,
        ObjectLookup lookup,
        WritePreparation preparation,
        LockBounds locks,
        HashedNames names,
        ObjectReader reader) {
    Optional<CompleteReply> compose(NewObject object, List<ComposeSource> sources) throws RequestException {
        Bucket bucket = object.bucket();
        locks.require(bucket, object.attributes());
        if (names.applyTo(bucket, object.key())) {
            throw HashedNames.refusal("composed of others");
        }
        preparation.beginWrite(
                bucket,
                List.of(object.key()),
                sources.stream()
                        .map(source -> new WritePreparation.Source(source.key(), source.version()))
                        .toList());
        try {
            requireReadable(bucket, sources);
            if (beginsScattered(bucket, sources)) {
                return Optional.empty();
            }
            return preparation.joining(
                    object,
                    () -> inOnePartition(
                            bucket,
                            object.key(),
                            sources.stream().map(ComposeSource::key).toList(),
                            partition -> object.composedOf(partition, sources)));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.TOO_MANY_PARTS) {
                return Optional.empty();
            }
            throw ObjectErrors.refusedComposition(e, object);
        }
    }

    /** The first source is the one that grows if a client appends by composing.  */
    private boolean beginsScattered(Bucket bucket, List<ComposeSource> sources) throws RequestException {
        if (sources.isEmpty()) {
            return false;
        }
        ComposeSource first = sources.getFirst();
        try {
            ObjectReply found = lookup.locate(
                    bucket, first.key(), first.version(), new ByteSelection.Range(0, ObjectLimits.MAX_PUT_BYTES + 1));
            return Shipments.mayGather(found.version()) && new SourceRuns(metadata).isScattered(bucket, found);
        } catch (RefusedException e) {
            // The command reports a missing source.
            return false;
        }
    }

    /** InvalidObjectState for a source that is one of Swift's manifests, or whose bytes a remote archive has yet to restore. */
    private void requireReadable(Bucket bucket, List<ComposeSource> sources) throws RequestException {
        RemoteExtents tiers = reader.extents().tiers();
        // From cluster version 9 on, the command itself refuses a manifest.
        if (!tiers.hasArchives() && metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            return;
        }
        for (ComposeSource source : sources) {
            try {
                ObjectVersion version = lookup.locate(bucket, source.key(), source.version(), ByteSelection.NONE)
                        .version();
                ContentHeaders.refuseManifest(version.attributes());
                ClassMark mark = ClassMark.of(version.attributes());
                if (mark.archive() && tiers.isArchive(new VolumeId(mark.id()))) {
                    lookup.restores().requireReadable(bucket, version);
                }
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.NO_SUCH_KEY && e.refusal() != Refusal.NO_SUCH_VERSION) {
                    throw Refusals.toS3(e);
                }
                // The command reports the missing source.
            }
        }
    }

    Optional<PutReply> rename(Rename asked) throws RequestException {
        Bucket bucket = asked.bucket();
        preparation.beginWrite(
                bucket,
                List.of(asked.key()),
                List.of(new WritePreparation.Source(asked.source(), VersionSelector.LATEST)));
        Rename rename = names.verified(asked);
        try {
            return inOnePartition(
                    bucket,
                    rename.key(),
                    List.of(rename.source()),
                    partition -> rename.command(partition, rename.version()));
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, rename);
        }
    }

    private <R extends Reply> Optional<R> inOnePartition(
            Bucket bucket, String key, List<String> others, Function<PartitionRef, ObjectCommand<R>> command)
            throws RefusedException, RequestException {
        return metadata.following(bucket, now -> {
            Partition partition = MetadataService.partitionOf(now, key);
            return others.stream().allMatch(partition::contains)
                    ? Optional.of(metadata.submitIn(now, partition, command))
                    : Optional.empty();
        });
    }
}

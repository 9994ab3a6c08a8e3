package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.replica.FindSeen;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.feature.replication.link.ForeignBucket;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.link.ReplicaChecks;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** The bucket of another store that one bucket adopts. Thread-safe; blocks. */
record OldBucket(OwnSite site, Bucket bucket, Adoption adoption, ForeignBucket foreign) {
    private static final Pattern PARTS = Pattern.compile(".*-([1-9][0-9]{0,3}|10000)");
    private static final Pattern ORIGIN = Pattern.compile("(.+):([0-9]{1,18})");
    private static final Pattern RANGE = Pattern.compile("bytes ([0-9]{1,18})-([0-9]{1,18})/.*");

    static OldBucket of(OwnSite site, Bucket bucket, Adoption adoption) throws RemoteException, RequestException {
        return new OldBucket(
                site, bucket, adoption, new ForeignBucket(site.remotes().client(adoption.remote()), adoption.bucket()));
    }

    OldListing list(String prefix, String delimiter, String after, int limit) {
        return new OldListing(foreign, adoption.versioned(), prefix, delimiter, after, limit);
    }

    /** A listing for {@link OldListing#nextVersions}. */
    OldListing versionsOf(String key) {
        return list(key, "", "", adoption.versioned() ? 8 : 1);
    }

    boolean isListed(SourceEntry entry) throws RemoteException {
        OldListing listing = versionsOf(entry.key());
        for (List<OldListing.Listed> some = listing.nextVersions(); !some.isEmpty(); some = listing.nextVersions()) {
            if (some.stream().anyMatch(one -> one.entry().equals(entry))) {
                return true;
            }
        }
        return false;
    }

    /** Throws unless the old store answers. */
    OldListing.Page check() throws RemoteException {
        return list("", "", "", 1).next();
    }

    Map<SourceEntry, Long> seen(List<List<OldListing.Listed>> keys) throws RequestException {
        return site.objects()
                .replicas()
                .seen(
                        bucket,
                        keys.stream()
                                .flatMap(List::stream)
                                .map(OldListing.Listed::entry)
                                .toList());
    }

    /** The value of one entry or note in {@link FindSeen.Seen}; null if it is unseen. */
    @Nullable
    Long seen(SourceEntry entry) throws RequestException {
        return site.objects().replicas().seen(bucket, List.of(entry)).get(entry);
    }

    /** The headers of a listed object; null if it was deleted or replaced since. */
    @Nullable
    HeadObjectResponse head(OldListing.Listed listed) throws RemoteException {
        HeadObjectResponse head =
                foreign.head(listed.entry().key(), listed.entry().versionId());
        return head == null
                        || (listed.isNull()
                                && !ForeignBucket.unquoted(head.eTag()).equals(listed.etag()))
                ? null
                : head;
    }

    /** The sequence of the version of this bucket that an object names as its origin; 0 for none. */
    long originOf(HeadObjectResponse head) throws RequestException {
        Matcher origin = ORIGIN.matcher(ForeignBucket.originOf(head));
        return origin.matches() && origin.group(1).equals(site.identityOf(bucket))
                ? Long.parseLong(origin.group(2))
                : 0;
    }

    /** Whether a sequence is later than the start of the adoption, when the bucket was empty. */
    boolean isSinceStart(long sequence) {
        return TimeUnit.MICROSECONDS.toMillis(sequence) >= adoption.startedMillis();
    }

    /** Adopts a version unless it seems to be written back. One that was replaced since it was listed is left to the next listing. */
    void learn(OldListing.Listed listed) throws IOException, RequestException {
        if (listed.marker()) {
            adopt(listed, null, false);
            return;
        }
        HeadObjectResponse head = head(listed);
        if (head != null && seemsWrittenBack(listed, head)) {
            site.objects().replicas().note(bucket, List.of(), List.of(listed.entry()));
        } else if (head != null) {
            adopt(listed, head, false);
        }
    }

    /**
     * Whether an object seems to be a copy that this adoption has made, and not an earlier one or a replication. In doubt it does, because the
     * {@link Proof} finds an object that was skipped wrongly, whereas a copy that is adopted may bring a deleted object back.
     */
    private boolean seemsWrittenBack(OldListing.Listed listed, HeadObjectResponse head) throws RequestException {
        String key = listed.entry().key();
        long origin = originOf(head);
        if (origin != 0) {
            return isSinceStart(origin) || seen(SourceEntry.writtenVersion(key, origin)) != null;
        }
        // A copy lacks its origin if its own metadata leave no room for it.
        return ForeignBucket.sizeOf(head.metadata()) > UserMetadata.MAX_BYTES / 2
                && seen(SourceEntry.writtenSize(key, listed.size())) != null;
    }

    /**
     * Stores a version with its metadata, and without its bytes.
     *
     * @param head null for a delete marker
     * @param overrules whether it is stored although it was skipped
     */
    void adopt(OldListing.Listed listed, @Nullable HeadObjectResponse head, boolean overrules)
            throws IOException, RequestException {
        SourceEntry entry = listed.entry();
        ObjectAttributes attributes = head == null ? ObjectAttributes.EMPTY : attributes(entry, head);
        Matcher parts = PARTS.matcher(listed.etag());
        Provenance provenance =
                Provenance.of(Provenance.Source.ADOPTION, entry.name()).withAbsent(!listed.marker());
        ObjectVersion version = new ObjectVersion(
                entry.key(),
                provenance.id(listed.sequence()),
                listed.isNull(),
                false,
                listed.marker(),
                bucket.owner(),
                listed.etag(),
                listed.size(),
                TimeUnit.MICROSECONDS.toMillis(listed.sequence()),
                parts.matches() ? Integer.parseInt(parts.group(1)) : 0,
                null,
                attributes,
                0,
                provenance);
        Keys.check(entry.key());
        ReplicaChecks.requireWellFormed(version);
        site.objects().replicas().adopt(bucket, version, overrules);
    }

    private ObjectAttributes attributes(SourceEntry entry, HeadObjectResponse head)
            throws IOException, RequestException {
        Headers.Builder lines = new Headers.Builder();
        head.sdkHttpResponse().forEachHeader((name, values) -> values.forEach(value -> lines.add(name, value)));
        Headers headers = lines.build()
                .without(Set.of(StorageClasses.HEADER, UserMetadata.PREFIX + ForeignBucket.ORIGIN)::contains);
        return new ObjectAttributes(
                ContentHeaders.stored(headers),
                UserMetadata.parse(headers),
                foreign.tags(entry.key(), entry.versionId()),
                ForeignBucket.lockOf(head),
                null,
                head.serverSideEncryptionAsString() == null ? null : Encryption.STORE_KEY);
    }

    InputStream open(ObjectVersion version, long offset, long length) throws RemoteException {
        return foreign.open(
                version.key(),
                SourceEntry.of(version).versionId(),
                version.nullVersion() ? version.etag() : null,
                offset,
                length);
    }

    /** The size of a part. A store that does not know parts answers with the whole size. */
    long partSize(ObjectVersion version, int number) throws RemoteException {
        return foreign.client()
                .call(s3 -> s3.headObject(b -> b.bucket(foreign.name())
                        .key(version.key())
                        .versionId(ForeignBucket.orNull(SourceEntry.of(version).versionId()))
                        .partNumber(number)))
                .contentLength();
    }

    /** The range of a part, for which only a GET has a header in every store. */
    ByteSelection.Range part(ObjectVersion version, int number) throws RemoteException {
        String range = foreign.client().call(s3 -> {
            var body = s3.getObject(b -> b.bucket(foreign.name())
                    .key(version.key())
                    .versionId(ForeignBucket.orNull(SourceEntry.of(version).versionId()))
                    .partNumber(number));
            body.abort();
            return String.valueOf(body.response().contentRange());
        });
        Matcher bytes = RANGE.matcher(range);
        if (!bytes.matches()) {
            return new ByteSelection.Range(0, version.size());
        }
        long first = Long.parseLong(bytes.group(1));
        return new ByteSelection.Range(first, Long.parseLong(bytes.group(2)) - first + 1);
    }

    /** Removes an absent version if a failure shows, and a listing confirms, that the old store no longer has it. */
    boolean dropIfGone(ObjectVersion version, RemoteException failure) throws RemoteException, RequestException {
        boolean gone = (failure.status() == RequestError.NO_SUCH_KEY.status()
                        || failure.status() == RequestError.PRECONDITION_FAILED.status()
                        || failure.status() == RequestError.INVALID_RANGE.status())
                && !isListed(SourceEntry.of(version));
        if (gone) {
            site.objects().replicas().dropAbsent(bucket, version);
        }
        return gone;
    }
}

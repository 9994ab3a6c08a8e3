package io.coffer.gateway.feature.verify;

import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.upload.PartsPage;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.verify.Cursor.InBucket;
import io.coffer.gateway.feature.verify.Cursor.Unfinished;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.object.BucketLister;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** From the metadata to the data: visits every version of a bucket, then every part of its uploads, then every kept version, during one page. Used by one thread. */
final class BucketWalk {
    /** Entries that are listed at a time. Those that the page has no time for are listed again. */
    static final int LISTED = 200;

    private final MetadataService metadata;
    private final BucketLister lister;
    private final Lookups lookups;
    private final String prefix;
    private final Visitor subjects;
    private final Allowance allowance;

    /** Examines the versions and parts that have bytes. */
    interface Visitor {
        /** Continues with a subject. Returns its progress when the page's budget is spent, or null when it is done. */
        @Nullable
        Unfinished check(Bucket bucket, Subject subject, Unfinished from) throws RequestException;
    }

    BucketWalk(MetadataService metadata, String prefix, Visitor subjects, Allowance allowance) {
        this.metadata = metadata;
        this.lister = new BucketLister(metadata);
        this.lookups = new Lookups(metadata);
        this.prefix = prefix;
        this.subjects = subjects;
        this.allowance = allowance;
    }

    /** Goes on until the budget is spent. Returns null at the end of the bucket, and if the bucket was deleted. */
    @Nullable
    InBucket walk(InBucket from) throws RequestException {
        try {
            Bucket bucket = lookups.bucket(from.name());
            InBucket at = from;
            while (at != null && !allowance.isSpent()) {
                at = advance(bucket, at);
            }
            return at;
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_BUCKET) {
                throw e;
            }
            allowance.step();
            return null;
        }
    }

    /** Like {@link #walk}, but continues with the following buckets. The empty name stands for the place before the first. */
    @Nullable
    InBucket walkAll(InBucket from) throws RequestException {
        InBucket at = from;
        while (at != null && !allowance.isSpent()) {
            String name = at.name();
            at = name.isEmpty() ? null : walk(at);
            if (at == null) {
                at = bucketAfter(name);
            }
        }
        return at;
    }

    private @Nullable InBucket bucketAfter(String name) throws RequestException {
        List<Bucket> next = metadata.read(new BucketQuery.ListBuckets(null, "", name, "", 1, false, true))
                .buckets();
        return next.isEmpty() ? null : InBucket.start(next.getFirst().qualifiedName());
    }

    private @Nullable InBucket advance(Bucket bucket, InBucket at) throws RequestException {
        try {
            return advanceInStage(bucket, at);
        } catch (RequestException e) {
            // A deletion closes the partitions, which then show only their history.
            if (e.error() != RequestError.NO_SUCH_BUCKET || isKept(at.last())) {
                throw e;
            }
            return checkKept(bucket, at, null);
        }
    }

    private static boolean isKept(@Nullable Subject subject) {
        return subject != null && subject.removedMicros() != null;
    }

    private @Nullable InBucket checkKept(Bucket bucket, InBucket at, @Nullable Subject last) throws RequestException {
        List<Subject> next = bucket.window().isOn() ? lookups.keptAfter(bucket, prefix, last, LISTED) : List.of();
        if (next.isEmpty()) {
            allowance.step();
            return null;
        }
        return check(bucket, at, next);
    }

    private @Nullable InBucket advanceInStage(Bucket bucket, InBucket at) throws RequestException {
        Subject last = at.last();
        Unfinished unfinished = at.unfinished();
        if (last != null && unfinished != null) {
            return at.at(last, subjects.check(bucket, last, unfinished));
        }
        if (isKept(last)) {
            return checkKept(bucket, at, last);
        }
        List<Subject> next = at.uploads() ? partsAfter(bucket, last) : versionsAfter(bucket, last);
        if (!next.isEmpty()) {
            return check(bucket, at, next);
        }
        if (at.uploads()) {
            return checkKept(bucket, at, null);
        }
        allowance.step();
        return new InBucket(at.name(), true, null, null);
    }

    private InBucket check(Bucket bucket, InBucket at, List<Subject> next) throws RequestException {
        InBucket now = at;
        for (Subject subject : next) {
            if (subject.size() == Subject.NO_BYTES) {
                allowance.step();
                now = at.at(subject, null);
            } else {
                now = at.at(subject, subjects.check(bucket, subject, Unfinished.START));
            }
            if (allowance.isSpent()) {
                break;
            }
        }
        return now;
    }

    private List<Subject> versionsAfter(Bucket bucket, @Nullable Subject last) throws RequestException {
        VersionId version = last == null ? null : last.version();
        VersionSelector after = version == null ? null : new VersionSelector.Exact(version);
        return items(lister.versions(bucket, prefix, "", last == null ? "" : last.key(), after, LISTED))
                .map(found -> Subject.of(found, null))
                .toList();
    }

    /** Further parts of the last upload, or else the place before the parts of the next one. */
    private List<Subject> partsAfter(Bucket bucket, @Nullable Subject last) throws RequestException {
        UploadId upload = last == null ? null : last.upload();
        if (last != null && upload != null) {
            List<Subject> parts = parts(bucket, last, upload);
            if (!parts.isEmpty()) {
                return parts;
            }
        }
        return items(lister.uploads(bucket, prefix, "", last == null ? "" : last.key(), upload, 1))
                .map(Subject::beforeParts)
                .toList();
    }

    private List<Subject> parts(Bucket bucket, Subject last, UploadId upload) throws RequestException {
        try {
            PartsPage page = metadata.query(
                    bucket, last.key(), at -> new UploadQuery.ListParts(at, last.key(), upload, last.part(), LISTED));
            return page.parts().stream().map(last::withPart).toList();
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_UPLOAD) {
                return List.of();
            }
            throw Refusals.toS3(e);
        }
    }

    /** A listing without a delimiter has no common prefixes. */
    private static <T> Stream<T> items(BucketLister.Page<T> page) {
        return page.entries().stream().map(entry -> ((Entry.Item<T>) entry).value());
    }
}

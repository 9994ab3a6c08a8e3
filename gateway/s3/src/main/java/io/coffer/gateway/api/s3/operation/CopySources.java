package io.coffer.gateway.api.s3.operation;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestNotes;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.header.ReadConditions;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectLookup;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.SourceVersion;
import java.util.Map;
import java.util.Set;

/** Finds and authorises the source of a copy, and evaluates its conditions. Thread-safe. */
public final class CopySources {
    private static final Set<String> READ = Set.of("s3:GetObject");
    private static final Set<String> READ_TAGS = Set.of("s3:GetObjectTagging");
    private static final Set<String> WRITE_TAGS = Set.of("s3:PutObjectTagging");

    private final MetadataService metadata;
    private final ObjectLookup lookup;
    private final Buckets buckets;
    private final AccessCheck access;
    private final SwitchSource switches;

    public CopySources(
            MetadataService metadata,
            ObjectService objects,
            Buckets buckets,
            AccessCheck access,
            SwitchSource switches) {
        this.switches = switches;
        this.metadata = metadata;
        this.lookup = objects.lookup();
        this.buckets = buckets;
        this.access = access;
    }

    public SourceVersion open(Request request) throws RequestException {
        Headers headers = request.headers();
        CopySource name = request.copySource();
        VersionSelector asked = name.version();
        Bucket bucket = metadata.bucketOrView(name.bucket(), request.tenant());
        request.notes().copies(new RequestNotes.Source(bucket, name, -1));
        Permit permit = requireRead(request, name, bucket);
        Buckets.checkSourceOwner(bucket, request);
        Switches ofSource = switches.ofBucket(bucket);
        ofSource.requireTransport(request.secure());
        requireAsClosed(request, bucket, ofSource);
        request.notes().chargeSource(bucket);
        SourceVersion source = findOrDeny(request, bucket, name, asked);
        ObjectVersion version = source.version();
        request.notes().copies(new RequestNotes.Source(bucket, name, version.size()));
        request.notes().hasSize(version.size());
        permit.check(version);
        request.notes().awaitTransfer(version.size());
        switch (ReadConditions.ofCopySource(headers).check(version.etag(), version.date(), request.nowMillis())) {
            case ReadConditions.Outcome.Holds() -> {}
            case ReadConditions.Outcome.NotModified(String condition) -> throw WriteConditions.failed(condition);
            case ReadConditions.Outcome.Failed(String condition) -> throw WriteConditions.failed(condition);
        }
        lookup.restores().requireReadable(bucket, version);
        return source;
    }

    /** A bucket that is named in another tenant looks missing to a sender who may not read the source. */
    private Permit requireRead(Request request, CopySource name, Bucket bucket) throws RequestException {
        try {
            return access.require(question(request, name, READ, bucket));
        } catch (RequestException e) {
            boolean foreign = !bucket.tenant().isEmpty()
                    && !bucket.tenant().equals(request.tenant())
                    && !bucket.tenant().equals(request.identity().tenant());
            if (foreign && e.error() == RequestError.ACCESS_DENIED) {
                throw new RequestException(RequestError.NO_SUCH_BUCKET)
                        .with("BucketName", name.bucket())
                        .because(e.why());
            }
            throw e;
        }
    }

    /** A copy must not become the way to read what cannot be read. */
    private void requireAsClosed(Request request, Bucket source, Switches ofSource) throws RequestException {
        Choices.AccessMode mode = ofSource.get(Switch.ACCESS_MODE);
        if (request.switches().get(Switch.ACCESS_MODE).compareTo(mode) < 0) {
            throw unreadable("The source cannot be copied into a bucket that is more open than its own", ofSource);
        }
        if (mode != Choices.AccessMode.WRITE_ONLY) {
            return;
        }
        if (request.headers().contains(CopySource.Range.RANGE_HEADER)) {
            throw unreadable("A range of the source cannot be copied, because its checksum tells its bytes", ofSource);
        }
        if (!staysClosed(buckets.of(request), source)) {
            throw unreadable(
                    "The source cannot be copied into a bucket that could be opened without its own", ofSource);
        }
    }

    /** Whether nobody can lift the write-only mode of the target without being able to lift that of the source. */
    private boolean staysClosed(Bucket target, Bucket source) throws RequestException {
        return target.id().equals(source.id())
                || (target.owner().equals(source.owner())
                        && switches.ofAccount(target.owner()).get(Switch.ACCESS_MODE) == Choices.AccessMode.WRITE_ONLY);
    }

    private static RequestException unreadable(String why, Switches ofSource) {
        return new RequestException(
                RequestError.GET_OBJECT_DISABLED, why + ": " + ofSource.explain(Switch.ACCESS_MODE) + ".");
    }

    /** The same, with its tags. AccessDenied unless they may be read there, and written to the request's target. */
    public SourceVersion openWithTags(Request request, Bucket target) throws RequestException {
        SourceVersion source = open(request);
        Map<String, String> tags = source.version().attributes().tags();
        if (!tags.isEmpty()) {
            access.require(question(request, source.name(), READ_TAGS, source.bucket()))
                    .check(source.version());
            VersionChange written = new VersionChange.Tags(tags);
            access.require(new AccessQuestion(request, WRITE_TAGS, request.target(), target, null, written));
        }
        return source;
    }

    private static AccessQuestion question(Request request, CopySource name, Set<String> actions, Bucket bucket) {
        return new AccessQuestion(
                request, actions, new Target.ObjectTarget(name.bucket(), name.key()), bucket, name.versionId());
    }

    /** A sender that lacks s3:ListBucket gets AccessDenied for a missing source. */
    private SourceVersion findOrDeny(Request request, Bucket bucket, CopySource name, VersionSelector asked)
            throws RequestException {
        try {
            return find(bucket, name, asked);
        } catch (RequestException e) {
            boolean missing = e.error() == RequestError.NO_SUCH_KEY || e.error() == RequestError.NO_SUCH_VERSION;
            if (missing && !access.mayKnowWhatIsMissing(question(request, name, READ, bucket))) {
                throw new RequestException(RequestError.ACCESS_DENIED)
                        .because("the source does not exist, and the sender lacks s3:ListBucket for its bucket");
            }
            throw e;
        }
    }

    private SourceVersion find(Bucket bucket, CopySource name, VersionSelector asked) throws RequestException {
        ObjectReply found = lookup.requireSource(bucket, name.key(), asked);
        ObjectVersion version = found.version();
        if (version.deleteMarker()) {
            throw asked instanceof VersionSelector.Latest
                    ? new RequestException(RequestError.NO_SUCH_KEY).with("Key", name.key())
                    : new RequestException(
                            RequestError.INVALID_REQUEST,
                            "The source of a copy request may not specifically refer to a delete marker by version id.");
        }
        return version.provenance().absent()
                ? new SourceVersion(bucket, name, lookup.withBytes(bucket, version))
                : SourceVersion.of(bucket, name, found);
    }
}

package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ReadConditions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.object.BucketLister;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads both kinds of large objects, segment by segment and with the reader's own rights. Thread-safe. */
final class LargeObjects {
    static final int MAX_DYNAMIC_SEGMENTS = Listing.MAX_LIMIT;

    private static final Logger LOG = LoggerFactory.getLogger(LargeObjects.class);
    private static final int PAGE = 1000;

    /** About what a segment takes in memory without its key. */
    private static final int SEGMENT_BYTES = 200;

    private final SwiftDependencies dependencies;
    private final ContainerNames names;
    private final StaticManifests manifests;

    /** The content of a large object as it is now. */
    record Content(long size, String etag, List<Segment> segments) {}

    LargeObjects(SwiftDependencies dependencies, ContainerNames names, StaticManifests manifests) {
        this.dependencies = dependencies;
        this.names = names;
        this.manifests = manifests;
    }

    /** The container and the prefix of a dynamic manifest. */
    private static Address prefixOf(Address object, Manifest.Dynamic manifest) throws RequestException {
        String path = manifest.path();
        if (path.indexOf('/') < 1 || path.indexOf('?') >= 0 || path.indexOf('&') >= 0) {
            throw Texts.invalid(Manifest.DYNAMIC_HEADER + " must be in the format container/prefix");
        }
        return Address.within(object.account(), Texts.decodePath(path));
    }

    /** Otherwise a writer could have a temporary link for its own object deliver objects that it may not read. */
    void requireMayRead(Call call, Request request, Account account, Address object, Manifest.Dynamic manifest)
            throws RequestException {
        Address prefix = prefixOf(object, manifest);
        Optional<Bucket> bucket = names.find(account, prefix.container(), false);
        boolean allowed = bucket.isEmpty()
                ? call.client().owns(account)
                : dependencies.access().allowsAll(request, Set.of("s3:GetObject"), bucket.get(), prefix.object());
        if (!allowed) {
            throw new RequestException(RequestError.ACCESS_DENIED)
                    .because("the sender may not read all objects that the manifest names");
        }
    }

    Content content(Call call, Account account, Address address, Bucket bucket, ObjectVersion version)
            throws RequestException {
        if (call.client().link() && Manifest.isMoved(version)) {
            throw new RequestException(RequestError.ACCESS_DENIED)
                    .because("a link does not join the segments of a manifest that was replicated or renamed");
        }
        return switch (Objects.requireNonNull(Manifest.of(version))) {
            case Manifest.Static(long size, String etag) ->
                new Content(
                        size,
                        etag,
                        call.method().equals("HEAD")
                                ? List.of()
                                : manifests.segments(account, address, bucket, manifests.read(call, bucket, version)));
            case Manifest.Dynamic dynamic -> {
                Address prefix = prefixOf(address, dynamic);
                List<Segment> segments = list(
                        call,
                        bucket.isView()
                                ? names.segmentsAt(bucket, account, prefix.container())
                                : names.require(call, account, prefix.container(), false),
                        prefix.object());
                yield new Content(
                        segments.stream().mapToLong(Segment::length).sum(),
                        Texts.md5(segments.stream().map(Segment::etag).collect(Collectors.joining())),
                        segments);
            }
        };
    }

    private List<Segment> list(Call call, Bucket named, String prefix) throws RequestException {
        List<Segment> segments = new ArrayList<>();
        S3Call.of(call, "GET", named, "").parameter("prefix", prefix).run((request, _) -> {
            Bucket bucket = Objects.requireNonNull(request.authorizedBucket());
            segments.clear();
            BucketLister.Page<ObjectVersion> page;
            do {
                if (segments.size() >= MAX_DYNAMIC_SEGMENTS) {
                    throw Segment.conflict("A dynamic large object has at most " + MAX_DYNAMIC_SEGMENTS + " segments.");
                }
                page = dependencies
                        .objects()
                        .list()
                        .objects(
                                bucket,
                                prefix,
                                "",
                                segments.isEmpty() ? "" : segments.getLast().key(),
                                PAGE,
                                true);
                for (Entry<ObjectVersion> entry : page.entries()) {
                    ObjectVersion version = ((Entry.Item<ObjectVersion>) entry).value();
                    if (Manifest.of(version) instanceof Manifest.Static) {
                        throw Segment.conflict("A segment cannot be a static large object here.");
                    }
                    call.hold(SEGMENT_BYTES + version.key().length());
                    segments.add(new Segment(bucket, version.key(), version.etag(), 0, version.size()));
                }
            } while (page.truncated());
            return S3Response.empty(200, Headers.EMPTY);
        });
        return segments;
    }

    /** Answers a GET or HEAD. */
    void send(Call call, ObjectVersion version, Content content) throws RequestException, IOException {
        Headers.Builder headers = ObjectHeaders.ofRead(call, version, ObjectHeaders.type(version))
                .add("Etag", '"' + content.etag() + '"');
        ReadConditions.Outcome outcome =
                ReadConditions.of(call.headers()).check(content.etag(), version.date(), call.nowMillis);
        if (outcome instanceof ReadConditions.Outcome.Failed) {
            throw new RequestException(RequestError.PRECONDITION_FAILED);
        }
        if (outcome instanceof ReadConditions.Outcome.NotModified) {
            call.reply(304, headers.build());
            return;
        }
        if (call.method().equals("HEAD")) {
            call.exchange.respondHead(call.answer(200, headers.build()), content.size());
            return;
        }
        Optional<ByteSpan> range = ByteSpan.of(call.header("Range"), content.size())
                .filter(_ -> ReadConditions.isRangeCurrent(call.headers(), content.etag(), version.date()));
        ByteSpan span = range.orElse(new ByteSpan(0, content.size()));
        if (range.isPresent()) {
            if (span.length() == 0) {
                throw new RequestException(RequestError.INVALID_RANGE)
                        .withHeader("Content-Range", "bytes */" + content.size());
            }
            headers.add("Content-Range", "bytes " + span + "/" + content.size());
        }
        if (span.length() == 0) {
            call.reply(200, headers.build());
            return;
        }
        int status = range.isPresent() ? 206 : 200;
        try (JoinedSink sink =
                new JoinedSink(() -> call.exchange.begin(call.answer(status, headers.build()), span.length()))) {
            for (Segment segment : Segment.range(content.segments(), span.first(), span.length())) {
                segment.read(call, (_, _) -> sink.next());
                if (!sink.takeFinished()) {
                    LOG.debug("reading the segment {} was interrupted", segment.key());
                    throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
                }
            }
            sink.finishAll();
        }
    }
}

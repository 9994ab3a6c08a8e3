package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.header.EncryptionContext;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.Keep;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.header.TaggingHeader;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.object.ObjectService;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Stores, copies, changes and deletes objects. Thread-safe. */
final class ObjectWrites {
    private final ObjectService objects;
    private final ContainerNames names;
    private final StaticManifests manifests;
    private final LargeObjects large;

    /**
     * An object that is written, with the S3 headers for its attributes.
     *
     * @param keepsManagedKey whether it is a copy that is encrypted with the managed key of its source
     */
    private record Destination(
            Account account, Address address, Bucket bucket, Headers attributes, boolean keepsManagedKey) {}

    ObjectWrites(SwiftDependencies dependencies, ContainerNames names, StaticManifests manifests, LargeObjects large) {
        this.objects = dependencies.objects();
        this.names = names;
        this.manifests = manifests;
        this.large = large;
    }

    private Destination destination(Call call, Account account, Address address, ObjectAttributes kept)
            throws RequestException {
        Bucket bucket = names.require(call, account, address.container(), false);
        return new Destination(account, address, bucket, ObjectHeaders.ofWrite(call, address.object(), kept), false);
    }

    void put(Call call, Account account, Address address) throws RequestException, IOException {
        Destination to = destination(call, account, address, ObjectAttributes.EMPTY);
        if (!call.headers().contains("Content-Length") && !call.headers().contains("Transfer-Encoding")) {
            throw new RequestException(RequestError.MISSING_CONTENT_LENGTH);
        }
        String etag = Texts.unquoted(call.header("Etag")).toLowerCase(Locale.ROOT);
        Manifest.Dynamic dynamic = dynamicIn(call);
        if (call.parameter(Manifest.PARAMETER).equals("put")) {
            if (dynamic != null) {
                throw Texts.invalid("An object cannot be both kinds of large object.");
            }
            created(call, putStatic(call, to, readManifest(call), etag), new Headers.Builder());
            return;
        }
        if (call.headers().contains(Manifest.STATIC_HEADER)) {
            throw Texts.invalid("A static large object is written with the parameter multipart-manifest=put.");
        }
        S3Call write = write(call, to).sending(call.exchange.body(), call.exchange.transfer());
        if (!etag.isEmpty()) {
            if (!etag.matches("[0-9a-f]{32}")) {
                throw new RequestException(RequestError.BAD_DIGEST, "The ETag is not an MD5.");
            }
            write.header(
                    "Content-MD5",
                    Base64.getEncoder().encodeToString(HexFormat.of().parseHex(etag)));
        }
        created(call, run(call, write, to, dynamic).etag(), new Headers.Builder());
    }

    private static Manifest.@Nullable Dynamic dynamicIn(Call call) {
        String path = call.header(Manifest.DYNAMIC_HEADER);
        return path.isEmpty() ? null : new Manifest.Dynamic(path);
    }

    private static JsonNode readManifest(Call call) throws RequestException, IOException {
        if (call.client().identity() instanceof Identity.Anonymous) {
            throw Tokens.unauthorized("a manifest needs a token");
        }
        try {
            return StaticManifests.parse(call, call.document(StaticManifests.MAX_BYTES));
        } catch (JsonException e) {
            throw Texts.invalid("Manifest must be valid JSON.");
        }
    }

    /** @param expected the ETag of the content; empty for any */
    private String putStatic(Call call, Destination to, JsonNode segments, String expected) throws RequestException {
        StaticManifests.Checked checked = manifests.check(call, to.account(), to.address(), segments);
        if (!expected.isEmpty() && !expected.equals(checked.mark().etag())) {
            throw new RequestException(RequestError.BAD_DIGEST, "The ETag is not that of the segments.");
        }
        run(call, write(call, to).sending(checked.document().array()), to, checked.mark());
        return '"' + checked.mark().etag() + '"';
    }

    private static S3Call write(Call call, Destination to) throws RequestException {
        if (call.headers().contains("If-None-Match")
                && !call.header("If-None-Match").equals("*")) {
            throw Texts.invalid("If-None-Match only supports *");
        }
        return S3Call.of(call, "PUT", to.bucket(), to.address().object())
                .headers(to.attributes())
                .passing("If-None-Match");
    }

    private S3Call run(Call call, S3Call write, Destination to, @Nullable Manifest manifest) throws RequestException {
        return write.run((request, operation) -> {
            Map<String, String> marks = marks(call, request, to, manifest);
            BucketEncryption encryption = Objects.requireNonNull(request.authorizedBucket())
                    .settings()
                    .encryption();
            if ((encryption != null && encryption.method() == Encryption.Method.MANAGED_KEY) || to.keepsManagedKey()) {
                marks.put(ContentHeaders.SWIFT_MD5, "true");
            }
            request.write().markAsSwift(marks);
            return operation.run();
        });
    }

    private Map<String, String> marks(Call call, Request request, Destination to, @Nullable Manifest manifest)
            throws RequestException {
        if (manifest instanceof Manifest.Dynamic dynamic) {
            large.requireMayRead(call, request, to.account(), to.address(), dynamic);
        }
        return new HashMap<>(
                manifest == null
                        ? Map.of()
                        : Map.of(
                                ContentHeaders.SWIFT_MANIFEST,
                                manifest.encodeFor(to.address().object())));
    }

    private static void created(Call call, String etag, Headers.Builder headers) {
        call.reply(
                201,
                headers.add("Etag", etag)
                        .add(
                                "Last-Modified",
                                Texts.date(call.dependencies.clock().millis()))
                        .build());
    }

    /** Copies the content of an object, or with {@code multipart-manifest=get} the manifest of a large one. */
    void copy(Call call, Account fromAccount, Address from, Account toAccount, Address toAddress)
            throws RequestException {
        if (from.object().isEmpty() || toAddress.object().isEmpty()) {
            throw new RequestException(
                    RequestError.PRECONDITION_FAILED, "A copy needs names of the form container/object.");
        }
        if (call.exchange.body().length() > 0 || call.headers().contains("Range")) {
            throw Texts.invalid("A copy has neither a body nor a range.");
        }
        Bucket bucket = names.require(call, fromAccount, from.container(), false);
        ObjectVersion source =
                S3Call.of(call, "HEAD", bucket, from.object()).run().version();
        ObjectAttributes kept = Texts.isTrue(call.header("X-Fresh-Metadata"))
                ? new ObjectAttributes(Map.of(ObjectHeaders.CONTENT_TYPE, ObjectHeaders.type(source)), Map.of())
                : source.attributes();
        Destination to = inheriting(call, bucket, source, destination(call, toAccount, toAddress, kept));
        Manifest manifest = Manifest.of(source);
        boolean ofManifest = call.parameter(Manifest.PARAMETER).equals("get");
        String etag;
        if (manifest != null && !ofManifest) {
            etag = copyContent(call, to, large.content(call, fromAccount, from, bucket, source), null);
        } else if (manifest instanceof Manifest.Static) {
            etag = putStatic(call, to, StaticManifests.asSent(manifests.read(call, bucket, source)), "");
        } else if (manifest != null) {
            Segment own = new Segment(bucket, source.key(), source.etag(), 0, source.size());
            etag = copyContent(call, to, new LargeObjects.Content(own.length(), own.etag(), List.of(own)), manifest);
        } else {
            S3Call copy = write(call, to)
                    .header(CopySource.HEADER, UriEncoding.path("/" + bucket.qualifiedName() + "/" + from.object()))
                    .header("x-amz-copy-source-if-match", source.etag())
                    .header("x-amz-source-expected-bucket-owner", bucket.owner().value())
                    .header("x-amz-metadata-directive", "REPLACE");
            run(call, copy, to, null);
            etag = ObjectHeaders.hasMd5(source)
                    ? source.etag()
                    : S3Call.of(call, "HEAD", to.bucket(), toAddress.object())
                            .run()
                            .etag();
        }
        Headers.Builder headers = new Headers.Builder()
                .add("X-Copied-From", UriEncoding.path(from.container() + "/" + from.object()))
                .add("X-Copied-From-Account", UriEncoding.path(from.account()))
                .add("X-Copied-From-Last-Modified", Texts.date(source.modifiedMillis()));
        UserMetadata.parse(to.attributes())
                .forEach((name, value) ->
                        headers.add("X-Object-Meta-" + Headers.capitalized(name), Texts.asHeader(value)));
        created(call, etag, headers);
    }

    /**
     * Adds the attributes that Swift's clients cannot name. They change and rename objects by copies, so a copy within a bucket keeps the encryption
     * and the storage class, and a copy onto itself also the owner and the ACL.
     */
    private static Destination inheriting(Call call, Bucket bucket, ObjectVersion source, Destination to)
            throws RequestException {
        ObjectAttributes former = source.attributes();
        boolean sameBucket = bucket.id().equals(to.bucket().id()) && !bucket.isView();
        boolean ontoItself = sameBucket && source.key().equals(to.address().object());
        Encryption encryption = sameBucket ? former.encryption() : null;
        Headers.Builder headers = new Headers.Builder().addAll(to.attributes());
        if (sameBucket) {
            headers.addIfPresent(
                    ContentHeaders.WEBSITE_REDIRECT, former.headers().get(ContentHeaders.WEBSITE_REDIRECT));
            if (ontoItself || !ClassMark.of(former).archive()) {
                headers.addIfPresent(StorageClasses.HEADER, former.headers().get(StorageClasses.HEADER));
            }
        }
        if (ontoItself) {
            headers.add(Keep.HEADER, Keep.PROTECTION.toHeader()).add("If-Match", source.etag());
        } else {
            EncryptionHeaders.write(encryption, headers);
            if (encryption != null && !encryption.context().isEmpty()) {
                headers.add(EncryptionContext.HEADER, EncryptionContext.header(encryption.context()));
            }
            if (Manifest.of(source) != null && !former.tags().isEmpty()) {
                // A large object is copied by a PUT, so the permission to read its tags needs a request of its own.
                S3Call.of(call, "GET", bucket, source.key())
                        .parameter("tagging", "")
                        .run();
                headers.add(TaggingHeader.HEADER, TaggingHeader.format(new TagSet(former.tags())));
            }
        }
        return new Destination(
                to.account(),
                to.address(),
                to.bucket(),
                headers.build(),
                encryption != null && encryption.method() == Encryption.Method.MANAGED_KEY);
    }

    private String copyContent(Call call, Destination to, LargeObjects.Content content, @Nullable Manifest manifest)
            throws RequestException {
        SegmentsBody body = new SegmentsBody(call, content);
        try {
            return run(call, write(call, to).sending(body, body), to, manifest).etag();
        } catch (RequestException e) {
            throw body.failure().orElse(e);
        }
    }

    /** Replaces the metadata by a copy of the object onto itself, which shares its bytes. As in Swift, the permission to write is enough. */
    void post(Call call, Account account, Address address) throws RequestException {
        Destination to = destination(call, account, address, ObjectAttributes.EMPTY);
        S3Call.of(call, "PUT", to.bucket(), address.object())
                .named("CopyObject")
                .headers(to.attributes())
                .sending(new byte[0])
                .run((request, _) -> {
                    for (int attempt = 0; attempt < SystemGroupCalls.MAX_ATTEMPTS; attempt++) {
                        if (replaceMetadata(call, request, to)) {
                            return S3Response.empty(200, Headers.EMPTY);
                        }
                    }
                    throw new RequestException(RequestError.SERVICE_UNAVAILABLE, "The object is changed too often.");
                });
        call.reply(202, Headers.EMPTY);
    }

    /** Returns false if the object has changed meanwhile. */
    private boolean replaceMetadata(Call call, Request request, Destination to) throws RequestException {
        Bucket bucket = Objects.requireNonNull(request.authorizedBucket());
        ObjectVersion current = objects.lookup().find(bucket, to.address().object(), VersionSelector.LATEST);
        if (current == null) {
            throw new RequestException(RequestError.NO_SUCH_KEY);
        }
        Manifest.Dynamic dynamic = dynamicIn(call);
        if (dynamic != null && Manifest.of(current) instanceof Manifest.Static) {
            throw Texts.invalid("An object cannot be both kinds of large object.");
        }
        boolean retypes = !call.header(ObjectHeaders.CONTENT_TYPE).isEmpty();
        ObjectAttributes before = current.attributes();
        ObjectAttributes given = request.write().attributes();
        Map<String, String> headers = new HashMap<>(before.headers());
        ObjectHeaders.CONTENT.forEach(headers::remove);
        given.headers().forEach((name, value) -> {
            if (retypes || !name.equals(ObjectHeaders.CONTENT_TYPE)) {
                headers.put(name, value);
            }
        });
        headers.putAll(marks(call, request, to, dynamic));
        ObjectAttributes after = new ObjectAttributes(
                headers, given.userMetadata(), before.tags(), VersionLock.NONE, before.acl(), before.encryption());
        return objects.changes().replaceAttributes(bucket, objects.lookup().withBytes(bucket, current), after);
    }

    /** Unlike in S3, a missing object is an error. */
    void delete(Call call, Account account, Address address) throws RequestException {
        S3Call.of(call, "DELETE", names.require(call, account, address.container(), false), address.object())
                .header("If-Match", "*")
                .run();
    }
}

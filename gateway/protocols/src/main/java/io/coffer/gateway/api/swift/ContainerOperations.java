package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.BucketNames;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.object.BucketLister;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates, lists, changes and deletes containers. Thread-safe. */
final class ContainerOperations {
    /** The permission for metadata, which are Swift's counterpart of a bucket's tags. */
    static final String CHANGE_METADATA = "s3:PutBucketTagging";

    static final String POLICY = "default";

    private static final int PAGE = 1000;

    private final SwiftDependencies dependencies;
    private final ContainerNames names;
    private final StoredMetadata stored;
    private final ContainerAcls acls;

    ContainerOperations(SwiftDependencies dependencies, ContainerNames names, StoredMetadata stored) {
        this.dependencies = dependencies;
        this.names = names;
        this.stored = stored;
        this.acls = new ContainerAcls(dependencies);
    }

    void read(Call call, Account account, Address address) throws RequestException {
        Bucket named = names.require(call, account, address.container(), true);
        if (Texts.isTrue(call.parameter("reverse"))) {
            throw Texts.invalid("Objects cannot be listed in reverse order here.");
        }
        Listing asked = new Listing(call);
        S3Call read = S3Call.of(call, call.method(), named, "");
        if (call.method().equals("GET")) {
            read.parameter("prefix", asked.prefix).parameter("max-keys", Integer.toString(asked.limit));
            if (!asked.delimiter.isEmpty()) {
                read.parameter("delimiter", asked.delimiter);
            }
        }
        read.relay((request, _) -> {
            Bucket bucket = Objects.requireNonNull(request.authorizedBucket());
            Headers.Builder headers = new Headers.Builder()
                    .add("X-Timestamp", Texts.timestamp(bucket.createdMillis()))
                    .add("Last-Modified", Texts.date(bucket.createdMillis()))
                    .add("X-Storage-Policy", POLICY)
                    .add("X-Coffer-Bucket", bucket.name());
            if (mayListAll(request, bucket)) {
                Usage usage = Usage.of(bucket, dependencies.bucketService());
                headers.add("X-Container-Object-Count", Long.toString(usage.objects()))
                        .add("X-Container-Bytes-Used", Long.toString(usage.bytes()));
                stored.of(bucket).write("X-Container-Meta-", call, account, headers);
            }
            if (call.client().isOf(account)) {
                acls.write(request, bucket, headers);
            }
            Listing listing = new Listing(call);
            if (call.method().equals("GET")) {
                list(bucket, listing);
            }
            return listing.response("container", address.container(), headers);
        });
    }

    /** A sender who may list only a folder gets no more of the container than a HEAD would tell it. */
    private boolean mayListAll(Request request, Bucket bucket) throws RequestException {
        Request head = request.standingFor(List.of(), Headers.EMPTY);
        return dependencies.access().ask(new AccessQuestion(head, Set.of("s3:ListBucket"), head.target(), bucket, null))
                != null;
    }

    /** Clients take a short page for the last one, so this reads on until the page is full. */
    private void list(Bucket bucket, Listing listing) throws RequestException {
        String after = listing.rolledUp(listing.marker);
        if (!after.equals(listing.marker) && listing.room() > 0 && hasObjectInRange(bucket, after, listing)) {
            listing.addFolder(after);
        }
        boolean more = true;
        while (more && listing.room() > 0) {
            BucketLister.Page<ObjectVersion> page = dependencies
                    .objects()
                    .list()
                    .objects(bucket, listing.prefix, listing.delimiter, after, Math.min(PAGE, listing.room()), true);
            for (Entry<ObjectVersion> entry : page.entries()) {
                after = switch (entry) {
                    case Entry.Item<ObjectVersion>(ObjectVersion version) -> version.key();
                    case Entry.CommonPrefix<ObjectVersion>(String prefix) -> prefix;
                };
                if (listing.endsBefore(after)) {
                    return;
                }
                if (entry instanceof Entry.Item<ObjectVersion>(ObjectVersion version)) {
                    listing.add("object", ObjectHeaders.listed(version));
                } else if (!listing.endMarker.startsWith(after) || hasObjectInRange(bucket, after, listing)) {
                    listing.addFolder(after);
                }
            }
            more = page.truncated();
        }
    }

    /** Swift applies both markers to the objects, so a folder that contains a marker is listed only for an object between them. */
    private boolean hasObjectInRange(Bucket bucket, String folder, Listing listing) throws RequestException {
        return dependencies.objects().list().objects(bucket, folder, "", listing.marker, 1).entries().stream()
                .anyMatch(entry -> entry instanceof Entry.Item<ObjectVersion>(ObjectVersion version)
                        && !listing.endsBefore(version.key()));
    }

    /** Answers a PUT, which creates a missing container, or a POST. */
    void change(Call call, Account account, Address address) throws RequestException {
        Identity.Signed sender = call.client().requireOf(account);
        Map<String, String> changes = Metadata.changes(call.headers(), "container");
        Map<ContainerAcls.Kind, List<String>> lists = ContainerAcls.changes(call.headers());
        String container = address.container();
        boolean put = call.method().equals("PUT");
        boolean created = put && names.find(account, container, true).isEmpty();
        if (created) {
            create(call, account, container);
        }
        Bucket bucket = names.require(call, account, container, true);
        if (!created && changes.isEmpty() && lists.isEmpty()) {
            S3Call.of(call, "HEAD", bucket, "").run();
        }
        // The name is not stored in one step with the bucket, so any later PUT repairs it.
        if (put
                && !bucket.isView()
                && !bucket.isNamed(container)
                && stored.of(bucket).name().isEmpty()) {
            stored.change(bucket, before -> before.named(container));
        }
        if (!lists.isEmpty()) {
            acls.change(call, account, bucket, lists);
        }
        if (!changes.isEmpty()) {
            S3Call.of(call, "PUT", bucket, "")
                    .parameter("tagging", "")
                    .named("PutContainerMetadata")
                    .sending(Texts.utf8(describe(changes)))
                    .run((request, _) -> {
                        // The audit log records what is read here.
                        Documents.read(request);
                        stored.change(
                                Objects.requireNonNull(request.authorizedBucket()),
                                before -> before.with(changes, sender, dependencies.sealer()));
                        return S3Response.empty(204, Headers.EMPTY);
                    });
        }
        call.reply(created ? 201 : put ? 202 : 204, Headers.EMPTY);
    }

    /** The changes without their values, among which may be keys. */
    static String describe(Map<String, String> changes) {
        return changes.entrySet().stream()
                .map(change -> (change.getValue().isEmpty() ? "remove " : "set ") + change.getKey())
                .collect(Collectors.joining(", "));
    }

    private void create(Call call, Account account, String container) throws RequestException {
        Choices.BucketNaming rules =
                dependencies.identities().switches().ofAccount(account.id()).get(Switch.BUCKET_NAMING);
        // Most conflicts are seen beforehand, so that they do not appear in the logs as refusals.
        boolean free = BucketNames.brokenRule(container, rules).isEmpty()
                && dependencies.facts().bucket(container, account.tenant()) == null;
        if (free) {
            try {
                S3Call.of(call, "PUT", "/" + container).run();
            } catch (RequestException e) {
                if (!isTaken(e)) {
                    throw e;
                }
            }
        }
        if (names.find(account, container, true).isEmpty()) {
            try {
                S3Call.of(call, "PUT", "/" + ContainerNames.derived(account, container))
                        .run();
            } catch (RequestException e) {
                if (e.error() != RequestError.BUCKET_ALREADY_OWNED_BY_YOU) {
                    throw e;
                }
            }
        }
    }

    private static boolean isTaken(RequestException e) {
        return e.error() == RequestError.BUCKET_ALREADY_EXISTS || e.error() == RequestError.BUCKET_ALREADY_OWNED_BY_YOU;
    }

    void delete(Call call, Account account, String container) throws RequestException {
        S3Call.of(call, "DELETE", names.require(call, account, container, true), "")
                .run();
    }
}

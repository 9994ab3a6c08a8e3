package io.coffer.gateway.api.swift;

import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.Pages;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;

/** Lists the containers of an account, and changes its metadata. Both need the permission to list all buckets. Thread-safe. */
final class AccountOperations {
    private static final String CHANGE = "PutAccountMetadata";

    private final BucketService buckets;
    private final AccessCheck access;
    private final StoredMetadata stored;

    private record Container(Bucket bucket, Usage usage) {}

    AccountOperations(SwiftDependencies dependencies, StoredMetadata stored) {
        this.buckets = dependencies.bucketService();
        this.access = dependencies.access();
        this.stored = stored;
    }

    void read(Call call, Account account, Address address) throws RequestException {
        call.client().requireOf(account);
        Listing listing = new Listing(call);
        S3Call.of(call, "GET", "/").relay((request, _) -> {
            requireAll(request);
            TreeMap<String, Container> containers = containers(request, account);
            Usage total = containers.values().stream().map(Container::usage).reduce(Usage.NONE, Usage::plus);
            Headers.Builder headers =
                    new Headers.Builder().add("X-Timestamp", Texts.timestamp(account.createdMillis()));
            for (String scope : List.of("X-Account-", "X-Account-Storage-Policy-Default-")) {
                headers.add(scope + "Container-Count", Integer.toString(containers.size()))
                        .add(scope + "Object-Count", Long.toString(total.objects()))
                        .add(scope + "Bytes-Used", Long.toString(total.bytes()));
            }
            stored.of(account).write("X-Account-Meta-", call, account, headers);
            if (call.method().equals("GET")) {
                list(Texts.isTrue(call.parameter("reverse")) ? containers.descendingMap() : containers, listing);
            }
            return listing.response("account", address.account(), headers);
        });
    }

    /** The totals would tell of buckets that the sender may not see. */
    private static void requireAll(Request request) throws RequestException {
        if (!request.permit().equals(Permit.ANY)) {
            throw new RequestException(RequestError.ACCESS_DENIED).because("the sender may not list all buckets");
        }
    }

    private TreeMap<String, Container> containers(Request request, Account account) throws RequestException {
        List<Bucket> all = Pages.all(buckets.pagesWithViews(account.id()));
        all.removeIf(bucket -> bucket.state() == Bucket.State.CREATING);
        Set<String> taken = all.stream().map(Bucket::name).collect(Collectors.toSet());
        TreeMap<String, Container> containers = new TreeMap<>(KeyOrder::compare);
        for (Bucket bucket : all) {
            if (bucket.isView() && !mayList(request, bucket)) {
                continue;
            }
            String name = stored.of(bucket).name();
            containers.put(
                    name.isEmpty() || bucket.isView() || taken.contains(name) ? bucket.name() : name,
                    new Container(bucket, Usage.of(bucket, buckets)));
        }
        return containers;
    }

    private boolean mayList(Request request, Bucket view) throws RequestException {
        Target target = new Target.BucketTarget(view.name());
        return access.ask(new AccessQuestion(request, Set.of("s3:ListBucket"), target, view, null)) != null;
    }

    private static void list(NavigableMap<String, Container> containers, Listing listing) throws RequestException {
        Comparator<? super String> order = Objects.requireNonNull(containers.comparator());
        String last = listing.marker;
        for (Map.Entry<String, Container> entry :
                (last.isEmpty() ? containers : containers.tailMap(last, false)).entrySet()) {
            String name = entry.getKey();
            if (listing.room() == 0 || (!listing.endMarker.isEmpty() && order.compare(name, listing.endMarker) >= 0)) {
                return;
            }
            String shown = listing.rolledUp(name);
            if (!name.startsWith(listing.prefix) || shown.equals(last)) {
                continue;
            }
            last = shown;
            Container container = entry.getValue();
            if (shown.equals(name)) {
                listing.add(
                        "container",
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("name", name)
                                .put("count", container.usage().objects())
                                .put("bytes", container.usage().bytes())
                                .put(
                                        "last_modified",
                                        Texts.listed(container.bucket().createdMillis())));
            } else {
                listing.addFolder(shown);
            }
        }
    }

    /** The account's metadata and link keys concern all containers, so the sender must be allowed to change those of any container. */
    void change(Call call, Account account) throws RequestException {
        Identity.Signed sender = call.client().requireOf(account);
        Map<String, String> changes = Metadata.changes(call.headers(), "account");
        S3Call.of(call, "GET", "/").named(CHANGE).run((request, _) -> {
            Verdict verdict = Evaluator.evaluate(
                    sender.principal(),
                    sender.rights(),
                    ContainerOperations.CHANGE_METADATA,
                    "arn:aws:s3:::*",
                    Caller.of(sender, request.peer(), request.nowMillis()).facts());
            if (!verdict.isAllowed()) {
                throw new RequestException(RequestError.ACCESS_DENIED).because(verdict.why());
            }
            call.dependencies.identities().safeguards().requireSecondFactor(sender);
            stored.change(account, before -> before.with(changes, sender, call.dependencies.sealer()));
            call.dependencies
                    .audit()
                    .record(AuditEvent.begin(
                                    AuditEvent.Api.SWIFT,
                                    request.id(),
                                    request.nowMillis(),
                                    request.peer().address())
                            .by(sender)
                            .operation(CHANGE)
                            .target(account.name())
                            .detail("document", ContainerOperations.describe(changes))
                            .succeeded(204));
            return S3Response.empty(204, Headers.EMPTY);
        });
        call.reply(204, Headers.EMPTY);
    }
}

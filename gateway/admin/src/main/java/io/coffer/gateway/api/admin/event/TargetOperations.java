package io.coffer.gateway.api.admin.event;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.text.SecretText;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.event.BucketEvents;
import io.coffer.gateway.feature.event.SetAsideEvents;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.EventTargets;
import io.coffer.gateway.feature.event.sender.TargetDefinition;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.feature.event.sender.TargetKind;
import io.coffer.gateway.feature.event.sender.TargetSecrets;
import io.coffer.gateway.store.change.ChangeLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Event targets in the admin API. Thread-safe. */
public final class TargetOperations {
    private final BucketEvents events;
    private final AdminScopeCheck reach;

    public record ListedEventTarget(
            String name,

            @Meaning("The ARN that the notification configuration of a bucket names.")
            String arn,

            @Meaning("webhook, kafka, amqp, nats or mqtt.") String kind,

            @Meaning("Without the path of a webhook. Empty for a target of the cluster in the list of an account.")
            String url,

            @Meaning("amazon or minio.") String format,
            @Meaning("cluster or account.") String owner,

            @Meaning(
                    "The names of the accounts that may use a target of the cluster, or *. Empty in the list of an account.")
            List<String> accounts,

            @Meaning("Whether an event that it always refuses is set aside.")
            boolean setAside,

            @Meaning("The reason why it may lose events that it has acknowledged; empty for none.")
            String warning,

            @Meaning("The time that a webhook has for an answer; empty for a broker.")
            String timeout,

            @Meaning("The end of its client certificate; empty if it has none.")
            String certificateExpires,

            @Meaning("The sum of its buckets; null unless it was asked for and a bucket has logged a change for it.")
            @Nullable
            TargetDelivery delivery,

            @Meaning(Meaning.REVISION) String revision) {}

    public record TargetDelivery(long waiting, long lost, long setAside, String failure) {}

    public record ComparedEventTarget(
            @Meaning("The names of the fields that differ.") List<String> fields) {}

    public record ListedSetAsideEvent(
            String bucket,
            @Meaning("Empty for the notice of a loss.") String key,
            @Meaning("Such as s3:ObjectCreated:Put.") String event,
            @Meaning("The time at which it was set aside.") String time,

            @Meaning("The cause of its last refusal before that time.")
            String failure,

            @Meaning("The message, in JSON.") String message) {}

    public record ResentEvents(
            int delivered,
            @Meaning("The events that stay set aside.") int refused,

            @Meaning("The cause of the last refusal; empty for none.")
            String failure,

            @Meaning("The 'after' of the call that continues; empty at the end.")
            String next) {}

    record DiscardedEvents(int discarded) {}

    record StoredEventTarget(
            String name,
            String arn,

            @Meaning("The key of a webhook's signatures, which is never shown again.")
            String signingSecret) {}

    TargetOperations(AdminScopeCheck reach, BucketEvents events) {
        this.events = events;
        this.reach = reach;
    }

    Page<ListedEventTarget> listOfCluster(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        List<EventTarget> targets = events.targets().of("");
        Map<String, ChangeLogsReply.Consumer> sums = sums(request, targets, "");
        List<ListedEventTarget> listed = new ArrayList<>();
        for (EventTarget target : targets) {
            listed.add(listed(target, target.url(), reach.namesOrAll(request, target.accounts()), sums));
        }
        return Page.all(listed);
    }

    Page<ListedEventTarget> listOfAccount(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        String account = account(request);
        List<EventTarget> targets = events.targets().usableBy(account);
        Map<String, ChangeLogsReply.Consumer> sums = sums(request, targets, account);
        return Page.all(targets.stream()
                .map(target -> listed(target, target.id().belongsToCluster() ? "" : target.url(), List.of(), sums))
                .toList());
    }

    /** Covers only the owner's targets, because a shared one has the events of other accounts too. */
    private Map<String, ChangeLogsReply.Consumer> sums(AdminRequest request, List<EventTarget> targets, String owner)
            throws AdminException, RefusedException, RequestException {
        List<String> owned = targets.stream()
                .map(EventTarget::id)
                .filter(id -> id.account().equals(owner))
                .map(TargetId::consumer)
                .toList();
        Map<String, ChangeLogsReply.Consumer> sums = new HashMap<>();
        if (request.switchedOn("delivery") && !owned.isEmpty()) {
            for (GroupId group : events.logs().groups()) {
                events.logs()
                        .visit(
                                group,
                                Long.MAX_VALUE,
                                log -> log.consumers().stream()
                                        .filter(one ->
                                                owned.contains(one.cursor().consumer()))
                                        .forEach(one -> sums.merge(one.cursor().consumer(), one, ChangeLogs::sum)));
            }
        }
        return sums;
    }

    private static ListedEventTarget listed(
            EventTarget target, String url, List<String> accounts, Map<String, ChangeLogsReply.Consumer> sums) {
        ChangeLogsReply.Consumer sum = sums.get(target.id().consumer());
        return new ListedEventTarget(
                target.id().name(),
                target.id().arn(),
                target.kind().name().toLowerCase(Locale.ROOT),
                url,
                target.format().name().toLowerCase(Locale.ROOT),
                target.id().belongsToCluster() ? "cluster" : "account",
                accounts,
                target.setsAside(),
                target.warning(),
                target.kind() == TargetKind.WEBHOOK ? Durations.print(target.timeout()) : "",
                Times.textOrNever(target.certificateExpiresMillis()),
                sum == null
                        ? null
                        : new TargetDelivery(
                                sum.waiting(),
                                sum.lost(),
                                sum.setAside(),
                                sum.cursor().failure()),
                target.revision());
    }

    StoredEventTarget put(AdminRequest request) throws AdminException, RefusedException, RequestException {
        TargetId id = id(request);
        try {
            EventTargets.Stored stored = events.targets().put(id, definition(request, id), request.expectedRevision());
            request.note("url", stored.target().url());
            return new StoredEventTarget(id.name(), id.arn(), stored.signingSecret());
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
    }

    ComparedEventTarget compare(AdminRequest request) throws AdminException, RequestException {
        EventTarget target = existing(request);
        return new ComparedEventTarget(events.targets().differences(target, definition(request, target.id())));
    }

    private TargetDefinition definition(AdminRequest request, TargetId id) throws AdminException, RequestException {
        EventTarget.Format format = switch (request.optional("format").strip().toLowerCase(Locale.ROOT)) {
            case "", "amazon" -> EventTarget.Format.AMAZON;
            case "minio" -> EventTarget.Format.MINIO;
            default -> throw AdminException.invalid("'format' must be amazon or minio");
        };
        TargetSecrets secrets = new TargetSecrets(
                request.required("url"),
                request.optional("user"),
                SecretText.strip(request.optional("password")),
                SecretText.strip(request.optional("signingSecret")),
                request.optional("ca").strip(),
                request.optional("certificate").strip(),
                request.optional("key").strip());
        return new TargetDefinition(
                secrets,
                format,
                id.belongsToCluster() ? reach.idsOrAll(request, request.optional("accounts")) : List.of(),
                request.flag("setAside"),
                Times.duration("timeout", request.optional("timeout").strip(), EventTarget.DEFAULT_TIMEOUT));
    }

    void remove(AdminRequest request) throws AdminException, RefusedException, RequestException {
        events.targets().remove(existing(request).id());
    }

    void test(AdminRequest request) throws AdminException, RequestException {
        try {
            events.test(existing(request));
        } catch (IOException e) {
            throw new AdminException(
                    502, "TargetFailed", "the target has not acknowledged the test event: " + e.getMessage());
        }
    }

    Page<ListedSetAsideEvent> listSetAside(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        List<SetAsideEvents.Found> found =
                events.setAside().list(id(request), position(request.parameter("after")), request.limit());
        if (found.isEmpty() && request.parameter("after").isEmpty()) {
            existing(request);
        }
        return Page.of(
                found.stream()
                        .map(one -> new ListedSetAsideEvent(
                                one.event().bucket(),
                                one.key(),
                                one.event().name(),
                                Times.text(one.event().millis()),
                                one.event().failure(),
                                one.event().message().json()))
                        .toList(),
                found.size() < request.limit() ? "" : found.getLast().position());
    }

    ResentEvents resend(AdminRequest request) throws AdminException, RefusedException, RequestException {
        try {
            SetAsideEvents.Resent resent =
                    events.setAside().resend(existing(request), position(request.optional("after")));
            return new ResentEvents(resent.delivered(), resent.refused(), resent.failure(), resent.next());
        } catch (IOException e) {
            throw new AdminException(
                    502,
                    "TargetFailed",
                    "the target takes no events, so the remaining ones stay set aside: " + e.getMessage());
        }
    }

    DiscardedEvents discard(AdminRequest request) throws AdminException, RefusedException, RequestException {
        int discarded = events.setAside().discard(id(request));
        if (discarded == 0) {
            existing(request);
        }
        request.note("discarded", Integer.toString(discarded));
        return new DiscardedEvents(discarded);
    }

    private static String position(String after) throws AdminException {
        if (!SetAsideEvents.isPosition(after)) {
            throw AdminException.invalid("'after' must be the 'next' of an earlier answer");
        }
        return after;
    }

    private EventTarget existing(AdminRequest request) throws AdminException, RequestException {
        TargetId id = id(request);
        return events.targets()
                .find(id)
                .orElseThrow(() -> new AdminException(
                        404,
                        "NoSuchEventTarget",
                        (id.belongsToCluster() ? "the cluster" : "the account") + " has no event target '" + id.name()
                                + "'"));
    }

    private TargetId id(AdminRequest request) throws AdminException, RequestException {
        return new TargetId(
                request.route().parameters().contains("account") ? account(request) : "", request.path("target"));
    }

    private String account(AdminRequest request) throws AdminException, RequestException {
        Account account = reach.account(request);
        reach.require(request, account, "*", null);
        return account.id().value();
    }
}

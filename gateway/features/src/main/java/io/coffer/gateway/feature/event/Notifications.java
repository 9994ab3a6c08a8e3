package io.coffer.gateway.feature.event;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.work.Author;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.xml.NotificationConfiguration;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.EventTargets;
import io.coffer.gateway.feature.event.sender.TargetConnections;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads and changes the notification configurations of buckets, which are stored as subscriptions to their change logs. Thread-safe. */
public final class Notifications {
    private final MetadataService metadata;
    private final BucketService buckets;
    private final BucketDocuments documents;
    private final EventTargets targets;
    private final TargetConnections connections;
    private final Runnable changed;

    /** @param changed is told when a bucket has a new configuration */
    Notifications(
            MetadataService metadata,
            BucketService buckets,
            BucketDocuments documents,
            EventTargets targets,
            TargetConnections connections,
            Runnable changed) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.documents = documents;
        this.targets = targets;
        this.connections = connections;
        this.changed = changed;
    }

    /** A configuration is in effect when it is returned. */
    public NotificationConfiguration of(Bucket bucket) throws RequestException {
        buckets.settle(bucket);
        return configurationIn(subscriptions(bucket));
    }

    private static NotificationConfiguration configurationIn(List<Subscription> subscriptions) {
        return new NotificationConfiguration(subscriptions.stream()
                .filter(Notifications::isOfEvents)
                .flatMap(subscription -> EventRules.decode(subscription.definition()).rules().stream())
                .sorted(Comparator.comparingInt(EventRules.Placed::place))
                .map(EventRules.Placed::rule)
                .toList());
    }

    private List<Subscription> subscriptions(Bucket bucket) throws RequestException {
        return Subscriptions.of(documents, bucket).all();
    }

    private static boolean isOfEvents(Subscription subscription) {
        return TargetId.ofConsumer(subscription.consumer()).isPresent();
    }

    /**
     * Every change after this call is logged for the configuration's targets. The waiting events of a target that it no longer names are dropped.
     *
     * @param configuration its rules have ids
     * @param validate whether each added target must acknowledge a test event first
     */
    public void put(Bucket bucket, NotificationConfiguration configuration, Request request, boolean validate)
            throws RequestException {
        if (configuration.rules().isEmpty()
                && !buckets.find(bucket.id()).orElse(bucket).settings().hasChangeLog()) {
            return;
        }
        List<String> known =
                subscriptions(bucket).stream().map(Subscription::consumer).toList();
        Author author = Author.of(request, metadata);
        List<Subscription> wanted = new ArrayList<>();
        for (Map.Entry<EventTarget, List<EventRules.Placed>> rules :
                byTarget(bucket, configuration, known).entrySet()) {
            EventTarget target = rules.getKey();
            // The consumers of MinIO's form do not expect a test event.
            if (validate
                    && target.format() == EventTarget.Format.AMAZON
                    && !known.contains(target.id().consumer())) {
                test(target, bucket, request, rules.getValue().getFirst().rule().arn());
            }
            wanted.add(new Subscription(
                    target.id().consumer(),
                    EventRules.of(bucket, rules.getValue())
                            .withAuthor(author)
                            .storedWith(request.identity().rights())
                            .encode()));
        }
        new Subscriptions(buckets, documents).change(bucket, before -> {
            ExpectedRevision.of(request.headers())
                    .require(Revisions.of(configurationIn(before).toXml()));
            return Subscriptions.replace(before, Notifications::isOfEvents, wanted);
        });
        changed.run();
    }

    private Map<EventTarget, List<EventRules.Placed>> byTarget(
            Bucket bucket, NotificationConfiguration configuration, List<String> known) throws RequestException {
        List<EventTarget> usable = targets.usableBy(bucket.owner().value());
        Map<EventTarget, List<EventRules.Placed>> byTarget = new LinkedHashMap<>();
        List<NotificationConfiguration.Rule> stored = of(bucket).rules();
        Set<String> ids = new HashSet<>();
        for (NotificationConfiguration.Rule rule : configuration.rules()) {
            requireSent(rule, stored);
            if (!ids.add(rule.id())) {
                throw RequestException.invalidArgument("Two notification rules have the same id.", "Id", rule.id());
            }
            String name = TargetId.nameIn(rule.arn());
            EventTarget target = usable.stream()
                    .filter(one -> one.id().name().equals(name))
                    .min(Comparator.comparing(
                                    (EventTarget one) -> !one.id().arn().equals(rule.arn()))
                            .thenComparing(one -> !known.contains(one.id().consumer())))
                    .orElseThrow(() -> RequestException.invalidArgument(
                            name.isEmpty()
                                    ? "The ARN could not be parsed"
                                    : "The bucket's account has no event target with the name " + name
                                            + ". 'coffer admin event set-target' adds one, with '--account -' for a tenant.",
                            rule.service(),
                            rule.arn()));
            byTarget.computeIfAbsent(target, _ -> new ArrayList<>()).add(new EventRules.Placed(ids.size(), rule));
        }
        if (byTarget.size() > Subscription.MAX_PER_BUCKET) {
            throw new RequestException(
                    RequestError.INVALID_ARGUMENT,
                    "A bucket can send its events to at most " + Subscription.MAX_PER_BUCKET + " targets.");
        }
        return byTarget;
    }

    /** A stored rule passes, because clients such as {@code mc} send all rules back to add or remove one. */
    private static void requireSent(NotificationConfiguration.Rule rule, List<NotificationConfiguration.Rule> stored)
            throws RequestException {
        boolean isStored = stored.stream()
                .anyMatch(old -> old.id().equals(rule.id()) && old.events().equals(rule.events()));
        for (String event : rule.events()) {
            if (!EventNames.isKnown(event)) {
                throw RequestException.invalidArgument("The event is not supported for notifications", "Event", event);
            }
            Optional<String> reason = EventNames.whyNeverSent(event, rule.events());
            if (reason.isPresent() && !isStored) {
                throw RequestException.invalidArgument(
                        "The event " + event + " is never sent, so remove it from the rule. " + reason.get(),
                        "Event",
                        event);
            }
        }
    }

    private void test(EventTarget target, Bucket bucket, Request request, String arn) throws RequestException {
        try {
            connections.send(target, EventJson.test(bucket.name(), request.id(), request.nowMillis()));
        } catch (IOException e) {
            boolean operator = request.identity() instanceof Identity.Signed signed
                    && signed.standing().operator().isOfCluster();
            throw RequestException.invalidArgument(
                    "Unable to validate the following destination configurations: "
                            + target.id().name() + ": "
                            + target.id().failureFor(operator, String.valueOf(e.getMessage())),
                    "Destination",
                    arn);
        }
    }
}

package io.coffer.gateway.api.admin.event;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.event.BucketEvents;
import java.util.List;

/** The routes for events. A target of the cluster may reach private networks, so only FULL operators set one. */
public final class EventRoutes {
    private static final String OF_CLUSTER = "event-targets/{target}";
    private static final String OF_ACCOUNT = "accounts/{account}/event-targets/{target}";
    private static final Access OWN = FULL.orOwn("admin:SetEventTarget");

    private static final Field[] DEFINITION = {
        Field.text("url", "Such as https://hooks.example.com/s3 or kafka://broker:9092/topic.")
                .needed(),
        Field.name("format", "amazon, which is the default, or minio."),
        Field.text("user", "The user at the target."),
        Field.text("password", "The user's password, or without a user a token."),
        Field.text(
                "signingSecret", "The key of a webhook's signatures. Default: a new one, which the answer shows once."),
        Field.text("ca", "The certificates to trust, in PEM. Default: the public authorities."),
        Field.text("certificate", "The client certificate to present, followed by its chain, in PEM."),
        Field.text("key", "The private key of that certificate, in PEM and not encrypted."),
        Field.name("timeout", "The time that a webhook has for an answer, from 1s to 2m. Default: 30s."),
        Field.flag("setAside", "Set an event aside if the target always refuses it but accepts others.")
    };

    private static final Field ACCOUNTS = Field.name(
            "accounts",
            "The accounts whose buckets may use it, separated by commas, or * for all. Default: the caller's.");

    private static final Field DELIVERY = Field.flag("delivery", "Adds the state of delivery to the owner's targets.");
    private static final Field AFTER = Field.text("after", "The 'next' of the previous answer.");

    private EventRoutes() {}

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, BucketEvents events) {
        TargetOperations targets = new TargetOperations(reach, events);
        BacklogOperations backlog = new BacklogOperations(dependencies, reach, events);
        return List.of(
                route("ListEventTargets", "GET event-targets", READ_ONLY, "Lists the event targets of the cluster.")
                        .query(DELIVERY)
                        .lists(TargetOperations.ListedEventTarget.class, targets::listOfCluster),
                route("PutEventTarget", "PUT " + OF_CLUSTER, FULL, "Adds or replaces an event target of the cluster.")
                        .body(DEFINITION)
                        .body(ACCOUNTS)
                        .takingRevision()
                        .answers(TargetOperations.StoredEventTarget.class, targets::put),
                route(
                                "CompareEventTarget",
                                "POST " + OF_CLUSTER + "/compare",
                                FULL,
                                "Names the fields in which a target differs from a definition.")
                        .changingNothing()
                        .body(DEFINITION)
                        .body(ACCOUNTS)
                        .answers(TargetOperations.ComparedEventTarget.class, targets::compare),
                route(
                                "DeleteEventTarget",
                                "DELETE " + OF_CLUSTER,
                                FULL,
                                "Removes an event target of the cluster. Its events keep waiting.")
                        .does(targets::remove),
                route(
                                "TestEventTarget",
                                "POST " + OF_CLUSTER + "/test",
                                OPERATIONS,
                                "Sends a test event. 502 TargetFailed with the cause.")
                        .does(targets::test),
                route(
                                "ListSetAsideEvents",
                                "GET " + OF_CLUSTER + "/set-aside",
                                FULL,
                                "Lists the events that were set aside for a target.")
                        .paged()
                        .lists(TargetOperations.ListedSetAsideEvent.class, targets::listSetAside),
                route(
                                "ResendSetAsideEvents",
                                "POST " + OF_CLUSTER + "/resend",
                                OPERATIONS,
                                "Sends some of those events again. Refused ones stay. 502 TargetFailed with the cause.")
                        .body(AFTER)
                        .answers(TargetOperations.ResentEvents.class, targets::resend),
                route(
                                "DiscardSetAsideEvents",
                                "DELETE " + OF_CLUSTER + "/set-aside",
                                FULL,
                                "Deletes all of those events.")
                        .answers(TargetOperations.DiscardedEvents.class, targets::discard),
                route(
                                "ListAccountEventTargets",
                                "GET accounts/{account}/event-targets",
                                READ_ONLY.orOwn("admin:ListEventTargets"),
                                "Lists the event targets that the buckets of an account may use.")
                        .query(DELIVERY)
                        .lists(TargetOperations.ListedEventTarget.class, targets::listOfAccount),
                route("PutAccountEventTarget", "PUT " + OF_ACCOUNT, OWN, "Adds or replaces a webhook of an account.")
                        .body(DEFINITION)
                        .takingRevision()
                        .answers(TargetOperations.StoredEventTarget.class, targets::put),
                route(
                                "DeleteAccountEventTarget",
                                "DELETE " + OF_ACCOUNT,
                                OWN,
                                "Removes a webhook of an account. Its events keep waiting.")
                        .does(targets::remove),
                route(
                                "TestAccountEventTarget",
                                "POST " + OF_ACCOUNT + "/test",
                                OWN,
                                "Sends a test event. 502 TargetFailed with the cause.")
                        .does(targets::test),
                route(
                                "ListAccountSetAsideEvents",
                                "GET " + OF_ACCOUNT + "/set-aside",
                                OWN,
                                "Lists the events that were set aside for a target.")
                        .paged()
                        .lists(TargetOperations.ListedSetAsideEvent.class, targets::listSetAside),
                route(
                                "ResendAccountSetAsideEvents",
                                "POST " + OF_ACCOUNT + "/resend",
                                OWN,
                                "Sends some of those events again. Refused ones stay. 502 TargetFailed with the cause.")
                        .body(AFTER)
                        .answers(TargetOperations.ResentEvents.class, targets::resend),
                route(
                                "DiscardAccountSetAsideEvents",
                                "DELETE " + OF_ACCOUNT + "/set-aside",
                                OWN,
                                "Deletes all of those events.")
                        .answers(TargetOperations.DiscardedEvents.class, targets::discard),
                route(
                                "GetEventBacklog",
                                "GET events",
                                READ_ONLY,
                                "Shows the size of the change logs, and the 1,000 backlogs with the oldest events.")
                        .answers(BacklogOperations.EventBacklogs.class, backlog::ofCluster),
                route(
                                "PutEventLimit",
                                "PUT events",
                                FULL,
                                "Sets the size that the change logs of each metadata group may have.")
                        .body(Field.amount("maxBytes", "At least 65536.").needed())
                        .does(backlog::limit),
                route(
                                "GetBucketEvents",
                                "GET buckets/{bucket}/events",
                                READ_ONLY.orOwn("s3:GetBucketNotification"),
                                "Shows the state of each target of a bucket.")
                        .lists(BacklogOperations.EventBacklog.class, backlog::ofBucket));
    }
}

package io.coffer.gateway.api.admin.safeguard;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.access.safeguard.Weakenings;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.List;

/** The routes that show and change the rule of the safeguards. */
public final class SafeguardRoutes {

    private final Identities identities;
    private final Safeguards safeguards;

    /** The safeguards of the cluster. */
    public record SafeguardSettings(
            boolean alarms,
            boolean secondFactor,
            boolean approvals,

            @Meaning("The time after which a request needs no approver, such as 3d, or never.")
            String waitingTime) {
        String inWords() {
            return "alarms %s, second factor %s, approvals %s"
                    .formatted(
                            alarms ? "on" : "off",
                            secondFactor ? "on" : "off",
                            approvals ? "on, waiting time " + waitingTime : "off");
        }

        static SafeguardSettings of(SafeguardRule rule) {
            return new SafeguardSettings(
                    rule.alarms(),
                    rule.secondFactor(),
                    rule.approvals(),
                    rule.waitMillis() == 0
                            ? "never"
                            : Durations.print(Duration.ofMillis(rule.waitMillis()))
                                    .replace(" ", ""));
        }
    }

    public record AcknowledgedWeakenings(
            long alarms,

            @Meaning("The time at which they end. Each lasts for at least 30 minutes, so that its messages go out.")
            String end) {}

    private SafeguardRoutes(Identities identities) {
        this.identities = identities;
        this.safeguards = identities.safeguards();
    }

    public static List<Route> of(AdminDependencies dependencies) {
        SafeguardRoutes routes = new SafeguardRoutes(dependencies.identities());
        return List.of(
                route(
                                "GetSafeguards",
                                "GET safeguards",
                                READ_ONLY,
                                "Shows whether the second factor, approvals and their alarms are switched on.")
                        .answers(SafeguardSettings.class, _ -> SafeguardSettings.of(routes.safeguards.rule())),
                route(
                                "ChangeSafeguards",
                                "PATCH safeguards",
                                FULL,
                                "Changes the given safeguards, and ends all open requests. 409 TooFewApprovers.")
                        .body(
                                Field.flag(
                                        "alarms",
                                        "Whether protected acts raise an alarm. Each of the other two implies it."),
                                Field.flag(
                                        "secondFactor", "Whether operators need a one-time code to change anything."),
                                Field.flag(
                                        "approvals",
                                        "Whether protected acts need a second person or the waiting time."),
                                Field.name(
                                        "waitingTime",
                                        "The time after which a request needs no approver, up to 30d, or never."))
                        .answers(SafeguardSettings.class, routes::change),
                route(
                                "AcknowledgeWeakenings",
                                "POST safeguards/acknowledge",
                                OPERATIONS,
                                "Ends the present alarms about weakened protection. 404 NoSuchAlarm.")
                        .answers(
                                AcknowledgedWeakenings.class,
                                _ -> routes.acknowledge(dependencies.clock().millis())));
    }

    private SafeguardSettings change(AdminRequest request) throws AdminException, RequestException {
        SafeguardRule before = safeguards.rule();
        SafeguardRule after = new SafeguardRule(
                flag(request, "alarms", before.alarms()),
                flag(request, "secondFactor", before.secondFactor()),
                flag(request, "approvals", before.approvals()),
                request.has("waitingTime") ? waitMillis(request.required("waitingTime")) : before.waitMillis());
        if (after.alarms() && !flag(request, "alarms", true)) {
            throw AdminException.invalid("the alarms stay on while the second factor or approvals are on");
        }
        if (!after.equals(before)) {
            requireUsable(request.caller(), before, after);
            // A stricter rule is protected too, because it could shut the other operators out.
            if (before.approvals() || after.isWeakerThan(before)) {
                request.protect(
                        Act.CHANGE_SAFEGUARDS, SafeguardSettings.of(after).inWords());
            }
            safeguards.replace(
                    before, after, request.caller().identity().principal().arn());
        }
        return SafeguardSettings.of(after);
    }

    private AcknowledgedWeakenings acknowledge(long now) throws AdminException, RequestException {
        Weakenings.Book book = safeguards.weakenings().acknowledge();
        long alarms = book.entries().count();
        if (alarms == 0) {
            throw new AdminException(404, "NoSuchAlarm", "there is no alarm about weakened protection");
        }
        return new AcknowledgedWeakenings(
                alarms, Times.text(book.entries().mapToLong(book::endMillis).reduce(now, Math::max)));
    }

    private void requireUsable(Caller caller, SafeguardRule before, SafeguardRule after)
            throws AdminException, RequestException {
        if (after.secondFactor() && !before.secondFactor() && !caller.identity().hasSecondFactor()) {
            throw new RequestException(
                    RequestError.SECOND_FACTOR_REQUIRED,
                    "Pass the second factor yourself before you require it, so that you are not locked out. 'coffer admin harden' leads through the steps.");
        }
        if (after.approvals()
                && after.waitMillis() == 0
                && identities.entities().operators(caller.account().id()).stream()
                                .filter(user -> user.enabled() && user.operator() == OperatorRole.FULL)
                                .count()
                        < 3) {
            throw new AdminException(
                    409,
                    "TooFewApprovers",
                    "without a waiting time, three users need the role FULL, so that two can replace the third");
        }
    }

    private static boolean flag(AdminRequest request, String name, boolean otherwise) throws AdminException {
        return request.has(name) ? request.flag(name) : otherwise;
    }

    private static long waitMillis(String text) throws AdminException {
        if (text.strip().equalsIgnoreCase("never")) {
            return 0;
        }
        Duration wait = Times.duration("waitingTime", text, Duration.ZERO);
        if (wait.toSeconds() < 1 || wait.compareTo(SafeguardRule.LONGEST_WAIT) > 0) {
            throw AdminException.invalid(
                    "'waitingTime' must be 1s to " + SafeguardRule.LONGEST_WAIT.toDays() + "d, or never");
        }
        return wait.toMillis();
    }
}

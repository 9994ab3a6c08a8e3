package io.coffer.gateway.api.admin.safeguard;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.IdentityAccess;
import io.coffer.gateway.access.key.ProgramKey;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.Actor;
import io.coffer.gateway.access.safeguard.Approval;
import io.coffer.gateway.access.safeguard.Approvals;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The routes of the requests for approval. No policy can deny an operator the list or the veto. */
public final class ApprovalRoutes {

    private final AdminDependencies dependencies;
    private final Safeguards safeguards;

    /** A request for the approval of one call. */
    public record ListedApproval(
            String id,
            Approval.State state,
            Act act,
            @Meaning("The act in words.") String description,
            String subject,

            @Meaning("The interface and the name of the call.")
            String operation,

            @Meaning("Secrets are hidden.") Map<String, String> arguments,
            String requester,

            @Meaning("The permanent key behind the call or its session; empty after a login.")
            String accessKey,

            @Meaning("The requester's address.") String from,
            String requested,

            @Meaning("The expected time from which the call may run; empty while it needs an approver.")
            String due,

            String expires,
            List<String> approvedBy,
            int missingApprovers,
            String vetoedBy,

            @Meaning("Whether the caller may approve it now.")
            boolean mayApprove,

            @Meaning("Whether the caller may veto it now.") boolean mayVeto) {}

    /**
     * The caller of a route.
     *
     * @param owned the ids of the accounts in the requests that the caller is the root or the administrator of
     */
    private record Viewer(Actor actor, OperatorRole role, Set<String> owned, boolean readsOnly) {
        boolean sees(Approvals.Listed one) {
            return role.isOfCluster() || hasAsked(one) || owns(one);
        }

        /** An owner cannot hold the operators up, who answer for the space of all. */
        boolean mayVeto(Approvals.Listed one) {
            return role == OperatorRole.FULL
                    || role == OperatorRole.OPERATIONS
                    || hasAsked(one)
                    || (owns(one) && !one.request().asked().by().operator());
        }

        private boolean hasAsked(Approvals.Listed one) {
            return actor.answersFor(one.request().asked().by());
        }

        private boolean owns(Approvals.Listed one) {
            String owner = one.request().asked().owner();
            return owner != null && owned.contains(owner);
        }

        ListedApproval show(Approvals.Listed one) {
            Approval request = one.request();
            Approval.Asked asked = request.asked();
            boolean hidesSender = asked.by().operator() && !role.isOfCluster() && !hasAsked(one);
            boolean pending = one.state() == Approval.State.PENDING;
            return new ListedApproval(
                    request.id(),
                    one.state(),
                    asked.act(),
                    asked.act().words(),
                    asked.subject(),
                    asked.operation(),
                    asked.arguments(),
                    asked.by().arn(),
                    hidesSender ? "" : asked.accessKey(),
                    hidesSender ? "" : asked.from(),
                    Times.text(asked.millis()),
                    Times.textOrNever(one.dueMillis()),
                    Times.text(one.expiryMillis()),
                    request.approvers().stream().map(Actor::arn).toList(),
                    pending ? request.missingApprovers() : 0,
                    one.state() == Approval.State.VETOED ? request.vetoedBy() : "",
                    pending
                            && role == OperatorRole.FULL
                            && actor.counts()
                            && !hasAsked(one)
                            && request.approvers().stream().noneMatch(actor::is),
                    one.state().isOpen() && !readsOnly && mayVeto(one));
        }
    }

    private ApprovalRoutes(AdminDependencies dependencies) {
        this.dependencies = dependencies;
        this.safeguards = dependencies.identities().safeguards();
    }

    public static List<Route> of(AdminDependencies dependencies) {
        ApprovalRoutes routes = new ApprovalRoutes(dependencies);
        return List.of(
                route(
                                "ListApprovals",
                                "GET approvals",
                                SIGNED,
                                "Lists the open requests for approval, newest first. Operators see all, and others their own and those about their buckets.")
                        .query(Field.flag("all", "Includes the latest requests that have ended."))
                        .lists(ListedApproval.class, routes::list),
                route("GetApproval", "GET approvals/{id}", SIGNED, "Shows a request with its arguments.")
                        .answers(
                                ListedApproval.class,
                                request -> routes.viewer(request).show(routes.find(request))),
                route(
                                "ApproveRequest",
                                "POST approvals/{id}/approve",
                                FULL,
                                "Approves another person's request, who then repeats the call. 409 ApprovalEnded.")
                        .answers(ListedApproval.class, routes::approve),
                route(
                                "VetoRequest",
                                "POST approvals/{id}/veto",
                                SIGNED,
                                "Ends a request. It is for the requester, the roles FULL and OPERATIONS, and the bucket's owner unless an operator has asked. 409 ApprovalEnded.")
                        .answers(ListedApproval.class, routes::veto));
    }

    private Page<ListedApproval> list(AdminRequest request) throws AdminException, RequestException {
        boolean all = request.switchedOn("all");
        Viewer viewer = viewer(request);
        return Page.all(safeguards.approvals().list().stream()
                .filter(one -> viewer.sees(one) && (all || one.state().isOpen()))
                .map(viewer::show)
                .toList());
    }

    private ListedApproval approve(AdminRequest request) throws RequestException {
        Viewer viewer = viewer(request);
        return viewer.show(
                safeguards.approvals().approve(find(request).request().id(), viewer.actor()));
    }

    private ListedApproval veto(AdminRequest request) throws AdminException, RequestException {
        Viewer viewer = viewer(request);
        Approvals.Listed found = find(request);
        if (ProgramKey.hasSent(request.caller(), dependencies.identities())) {
            throw AdminException.denied("the key of a backup program cannot veto");
        }
        if (!viewer.mayVeto(found)) {
            throw AdminException.denied("a veto takes the role FULL or OPERATIONS");
        }
        return viewer.show(safeguards.approvals().veto(found.request().id(), viewer.actor()));
    }

    private Approvals.Listed find(AdminRequest request) throws RequestException {
        Approvals.Listed found = safeguards.approvals().list().stream()
                .filter(one ->
                        one.request().id().equalsIgnoreCase(request.path("id").strip()))
                .filter(viewer(request)::sees)
                .findFirst()
                .orElseThrow(() -> new RequestException(RequestError.NO_SUCH_APPROVAL));
        request.note("act", found.request().asked().act().name());
        request.note("subject", found.request().asked().subject());
        return found;
    }

    private Viewer viewer(AdminRequest request) throws RequestException {
        Caller caller = request.caller();
        return new Viewer(
                Actor.of(caller.identity(), safeguards.rule()),
                caller.operator(),
                owned(caller),
                safeguards.lacksSecondFactor(caller.identity()));
    }

    private Set<String> owned(Caller caller) throws RequestException {
        if (caller.operator() != OperatorRole.TENANT_ADMIN) {
            return caller.identity().standing().isHolder()
                            && caller.is(caller.account().id(), "")
                    ? Set.of(caller.account().id().value())
                    : Set.of();
        }
        Set<String> owned = new HashSet<>();
        for (String owner : safeguards.approvals().list().stream()
                .map(one -> one.request().asked().owner())
                .filter(Objects::nonNull)
                .distinct()
                .toList()) {
            if (dependencies
                    .metadata()
                    .readIfPresent(new AccountQuery.GetAccount(new AccountId(owner)), Refusal.NO_SUCH_ACCOUNT)
                    .filter(found -> IdentityAccess.administers(caller, found.account()))
                    .isPresent()) {
                owned.add(owner);
            }
        }
        return owned;
    }
}

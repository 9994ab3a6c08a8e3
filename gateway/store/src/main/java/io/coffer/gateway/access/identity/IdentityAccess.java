package io.coffer.gateway.access.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.sender.Standing;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may manage which identities. A protocol asks about its action before it calls a service. The services ask the rest themselves:
 * that nobody comes by an operator's role, an account's root key or a key without its own limits, whatever its policies say. Thread-safe.
 */
public final class IdentityAccess {
    private final IdentityStore store;

    private final IdentityActs acts;
    private final RenewalGate gate;

    IdentityAccess(IdentityStore store, Safeguards safeguards, Devices devices, RootPasswords roots) {
        this.store = store;
        this.acts = new IdentityActs(store, safeguards, devices, roots);
        this.gate = new RenewalGate(store, roots);
    }

    public RenewalGate gate() {
        return gate;
    }

    IdentityActs acts() {
        return acts;
    }

    /** Whether the caller's role as an operator puts it above an account. */
    public static boolean administers(Caller caller, Account account) {
        return caller.operator() == OperatorRole.FULL
                || caller.operator() == OperatorRole.TENANT_ADMIN
                        && !account.tenant().isEmpty()
                        && account.tenant().equals(caller.account().tenant());
    }

    /**
     * AccessDenied unless the caller may do this in its own account.
     *
     * @param action such as {@code iam:CreateUser} or {@code admin:CreateUser}
     * @param arn {@code *} for an action without a resource
     */
    public void require(Caller caller, String action, String arn) throws RequestException {
        require(caller, caller.account(), action, arn);
    }

    /** The same for any account. Only who administers it may act in one that is not its own. */
    public void require(Caller caller, Account account, String action, String arn) throws RequestException {
        decide(caller, account, action, arn, false);
    }

    /**
     * The same for what users may do to themselves unless a policy denies it: looking after their own keys and password.
     *
     * @param user the id of the user that it is about, or empty for the account's root; null if there is no such user
     */
    public void requireSelfOrAllowed(Caller caller, Account account, @Nullable String user, String action, String arn)
            throws RequestException {
        decide(
                caller,
                account,
                action,
                arn,
                user != null
                        && caller.is(account.id(), user)
                        && caller.identity().standing().isHolder());
    }

    /**
     * The same for a call in the caller's own account that another protocol's action stands for, such as {@code admin:CreateUser}.
     *
     * @param implied whether the permission for that action includes this one, so that only a denial prevents it
     */
    public void requireCounterpart(Caller caller, String action, String arn, boolean implied) throws RequestException {
        evaluate(caller, caller.account(), action, arn, implied);
    }

    private static void decide(Caller caller, Account account, String action, String arn, boolean self)
            throws RequestException {
        Verdict verdict = evaluate(caller, account, action, arn, self);
        // Policies that were written for MinIO keep users from making their own keys by denying this.
        if (self && action.equals("iam:CreateAccessKey")) {
            Verdict inMinio = Evaluator.evaluate(
                    caller.identity().principal(),
                    caller.identity().rights(),
                    "admin:CreateServiceAccount",
                    "*",
                    caller.facts());
            if (!verdict.isAllowed() && inMinio.outcome() == Verdict.Outcome.EXPLICIT_DENY) {
                throw denied(caller, action, arn, inMinio.why());
            }
        }
    }

    /** The check that every protocol reaches. With {@code implied}, the action needs no policy that allows it. */
    private static Verdict evaluate(Caller caller, Account account, String action, String arn, boolean implied)
            throws RequestException {
        Identity.Signed who = caller.identity();
        boolean administers = administers(caller, account);
        if (!administers && !account.id().equals(who.accountId())) {
            throw denied(caller, action, arn, "it belongs to another account");
        }
        if (who.standing().kind() == Standing.Kind.SESSION && !who.hasSecondFactor()) {
            throw denied(
                    caller,
                    action,
                    arn,
                    "only the sessions of roles and of logins may manage identities without a one-time code");
        }
        Verdict verdict = Evaluator.evaluate(who.principal(), who.rights(), action, arn, caller.facts());
        if (verdict.outcome() == Verdict.Outcome.EXPLICIT_DENY || !verdict.isAllowed() && !administers && !implied) {
            throw denied(caller, action, arn, verdict.why());
        }
        return verdict;
    }

    private static RequestException denied(Caller caller, String action, String arn, String why) {
        return new RequestException(
                RequestError.ACCESS_DENIED,
                "User: " + caller.identity().principal().arn() + " is not authorized to perform: " + action
                        + " on resource: " + arn + " because " + why);
    }

    /** Whoever can change a user can become that user, so an operator is changed only by itself and by those above it. */
    void requireMayChange(Caller caller, @Nullable Entity before, @Nullable Entity after) throws RequestException {
        OperatorRole was = before instanceof User user ? user.operator() : OperatorRole.NONE;
        OperatorRole is = after instanceof User user ? user.operator() : OperatorRole.NONE;
        Entity entity = before == null ? after : before;
        if (entity == null) {
            return;
        }
        boolean self = caller.is(entity.account(), entity.id());
        if (self && !caller.identity().standing().isHolder()) {
            throw refused("A user can change itself only with a key that has no limits of its own, or after a login.");
        }
        boolean mayByItself = was == is && (is == OperatorRole.NONE || self);
        if (!mayByItself && !administers(caller, store.account(entity.account()))) {
            throw refused("Only an operator may change a user who has or gets an operator's role.");
        }
        if (was.isOfCluster() || is.isOfCluster()) {
            gate.requireOpenTo(caller);
        }
    }

    /** @param user whose keys they are; null for the account's own */
    void requireMayChangeKeys(Caller caller, AccountId account, @Nullable User user) throws RequestException {
        if (user != null) {
            requireMayChange(caller, user, user);
        } else if (!(caller.is(account, "") && caller.identity().standing().isHolder())
                && !administers(caller, store.account(account))) {
            throw refused(
                    "The keys of an account's root are changed only by an operator, or with one of them that has no limits of its own.");
        } else if (caller.account().root() && account.equals(caller.account().id())) {
            gate.requireOpenTo(caller);
        }
    }

    private static RequestException refused(String why) {
        return new RequestException(RequestError.ACCESS_DENIED, why);
    }
}

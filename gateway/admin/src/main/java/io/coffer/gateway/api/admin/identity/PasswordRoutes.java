package io.coffer.gateway.api.admin.identity;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.SignedIn;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Passwords;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.FactorFacts;
import io.coffer.gateway.core.policy.Principal;
import java.util.List;
import java.util.Objects;

/** The routes for the password of an account's root, and for the caller's own. Thread-safe. */
record PasswordRoutes(AdminDependencies dependencies, AdminScopeCheck reach, BrowserSessions browsers) {
    private static final String CHANGE = "iam:ChangePassword";

    List<Route> routes() {
        String ofRoot = " accounts/{account}/password";
        Field password = Field.text("password", "The new password.").needed();
        return List.of(
                route(
                                "PutRootPassword",
                                "PUT" + ofRoot,
                                FULL.orOwn("iam:UpdateLoginProfile"),
                                "Sets the password of an account's root. Users without an operator's role are refused, whatever their policies allow.")
                        .body(password)
                        .does(request -> passwords()
                                .setOfRoot(request.caller(), account(request), request.required("password"))),
                route(
                                "DeleteRootPassword",
                                "DELETE" + ofRoot,
                                FULL.orOwn("iam:DeleteLoginProfile"),
                                "Removes the password of an account's root, which ends the sessions that began with it.")
                        .does(request -> passwords().removeOfRoot(request.caller(), account(request))),
                route(
                                "ChangeOwnPassword",
                                "PUT password",
                                SIGNED,
                                "Changes the caller's password. The calling browser stays signed in, and others are signed out.")
                        .body(
                                password,
                                Field.text("oldPassword", "The current password.")
                                        .needed(),
                                Field.code(
                                        "oneTimeCode",
                                        "A one-time code or a recovery code, if the caller has a device."))
                        .does(this::changeOwn));
    }

    private Passwords passwords() {
        return dependencies.identities().passwords();
    }

    private Account account(AdminRequest request) throws AdminException, RequestException {
        Account account = reach.account(request);
        reach.require(request, account, NamedEntities.rootArn(account), "");
        return account;
    }

    private void changeOwn(AdminRequest request) throws AdminException, RequestException {
        String password = request.required("password");
        String old = request.required("oldPassword");
        String code = request.optional("oneTimeCode");
        Caller caller = request.caller();
        Account account = caller.account();
        if (!caller.identity().standing().isHolder()) {
            throw AdminException.denied("a service account or a limited session cannot change a password");
        }
        Lineage before = caller.identity().standing().lineage();
        if (caller.identity().principal() instanceof Principal.User self) {
            User user = new NamedEntities(dependencies, reach).selfOrAllowed(request, account, self.name(), CHANGE);
            User proven = passwords().verify(Party.of(account), user, old, code);
            requireCode(caller, code);
            User changed = passwords().set(caller, proven, password, false);
            staySignedIn(
                    request,
                    new Lineage(
                            account.id(), user.id(), changed.sessionEpoch(), before.accessKey(), before.secretMark()));
        } else {
            passwords().verifyOfRoot(Party.of(account), account, old, code);
            requireCode(caller, code);
            Lineage after = Lineage.of(account.id(), passwords().setOfRoot(caller, account, password));
            if (before.accessKey().isEmpty()) {
                staySignedIn(request, after);
            }
        }
    }

    private void requireCode(Caller caller, String code) throws RequestException {
        if (dependencies
                .identities()
                .factors()
                .challenge(caller.identity(), code)
                .isEmpty()) {
            dependencies.identities().safeguards().requireSecondFactor(caller.identity());
        } else {
            Objects.requireNonNull(caller.check()).noteFreshCode();
        }
    }

    /** The change has ended the caller's session together with all others. */
    private void staySignedIn(AdminRequest request, Lineage lineage) throws RequestException {
        if (request.browser().session().isPresent()) {
            SignedIn next = browsers.resume(
                    request.browser().session().orElseThrow(),
                    lineage,
                    Session.Terms.NONE.with(FactorFacts.in(
                            request.caller().identity().principal().context())));
            request.browser()
                    .setCookie(
                            browsers.cookie().set(next.token(), request.signed().secure()));
        }
    }
}

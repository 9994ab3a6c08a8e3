package io.coffer.gateway.api.admin.session;

import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Access.UNSIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.branding.StoredBranding;
import java.util.List;

/** The routes for the sessions of browsers. */
public final class SessionRoutes {
    private SessionRoutes() {}

    /** @param all the routes of the admin API, complete by the time of the first request */
    public static List<Route> of(
            AdminDependencies dependencies,
            List<Route> all,
            Federation federation,
            BrowserSessions browsers,
            ClientAddresses addresses,
            StoredBranding branding) {
        SessionOperations sessions = new SessionOperations(dependencies, all, browsers, addresses, branding);
        SignIns signIns = new SignIns(dependencies, federation, browsers);
        return List.of(
                route(
                                "GetSignInMethods",
                                "GET session/methods",
                                UNSIGNED,
                                "Lists the ways to sign in besides keys and passwords.")
                        .answers(SignIns.SignInMethods.class, _ -> signIns.methods()),
                route(
                                "BeginOpenIdSignIn",
                                "POST session/openid",
                                UNSIGNED,
                                "Returns the page of an OpenID provider at which a browser signs in.")
                        .changingNothing()
                        .body(
                                Field.name("provider", "The name of the provider.")
                                        .needed(),
                                Field.text("redirectUri", "The console's address, as it is registered at the provider.")
                                        .needed(),
                                Field.flag("fresh", "Has the provider ask for a login even if it remembers one."))
                        .answers(SignIns.ProviderPage.class, signIns::beginAtProvider),
                route("SignIn", "POST session", UNSIGNED, "Begins a browser's session, and sets its cookie.")
                        .body(
                                Field.text("accessKey", "A permanent key. It needs secretKey."),
                                Field.text("secretKey", "The key's secret."),
                                Field.text("account", "The name or id of an account. It needs password."),
                                Field.text("user", "A user of that account. Default: its root."),
                                Field.text("directoryUser", "A name in the LDAP directory. It needs password."),
                                Field.text("password", "The person's password."),
                                Field.text(
                                        "newPassword",
                                        "Replaces a password that was refused with PasswordChangeRequired."),
                                Field.code(
                                        "oneTimeCode",
                                        "A one-time code or a recovery code, after SecondFactorRequired."),
                                Field.flag(
                                        "lostDevice",
                                        "Asks for approval to remove an operator's lost device, in place of a code."),
                                Field.text("code", "The parameter code from an OpenID provider. It needs state."),
                                Field.text("state", "The provider's parameter state."),
                                Field.text("issuer", "The provider's parameter iss, if it has sent one."))
                        .answers(
                                SessionOperations.BrowserSession.class,
                                request -> sessions.begin(request, signIns.check(request))),
                route(
                                "PassSecondFactor",
                                "POST session/second-factor",
                                SIGNED,
                                "Passes the second factor in a browser's session, such as one from an OpenID provider.")
                        .body(Field.code("oneTimeCode", "A one-time code or a recovery code.")
                                .needed())
                        .answers(SessionOperations.BrowserSession.class, sessions::pass),
                route("GetSession", "GET session", SIGNED, "Describes the caller, and the routes that it may call.")
                        .answers(SessionOperations.BrowserSession.class, sessions::show),
                route(
                                "RenewSession",
                                "POST session/renew",
                                SIGNED,
                                "Extends a browser's session, up to the limit that counts from its sign-in.")
                        .changingNothing()
                        .does(sessions::renew),
                route("SignOut", "DELETE session", SIGNED, "Ends a browser's session on all gateways within a second.")
                        .does(sessions::end));
    }
}

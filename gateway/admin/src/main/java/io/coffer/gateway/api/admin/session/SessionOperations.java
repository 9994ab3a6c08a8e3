package io.coffer.gateway.api.admin.session;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.ClientAddresses;
import io.coffer.gateway.access.browser.SignedIn;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Offers;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.policy.FactorFacts;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.branding.Branding;
import io.coffer.gateway.feature.branding.StoredBranding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Begins and describes the sessions of browsers. Thread-safe. */
public final class SessionOperations {
    private final AdminDependencies dependencies;
    private final ClientAddresses addresses;
    private final BrowserSessions sessions;
    private final List<Route> routes;
    private final StoredBranding branding;

    SessionOperations(
            AdminDependencies dependencies,
            List<Route> routes,
            BrowserSessions browsers,
            ClientAddresses addresses,
            StoredBranding branding) {
        this.branding = branding;
        this.dependencies = dependencies;
        this.addresses = addresses;
        this.sessions = browsers;
        this.routes = routes;
    }

    public record BrowserSession(
            Sender sender,
            @Meaning("Empty for a signed request.") String expires,

            @Meaning("As the value of X-Coffer-Session, it refuses the cookie of any other session.")
            String id,

            @Meaning("Names the person and key. It stays the same when they sign in again.")
            String holder,

            @Meaning(
                    "The names of the routes that the caller may call. Those that depend on a bucket are always listed.")
            List<String> routes,

            @Meaning("The URL that S3 clients should use.") String s3Address,

            @Meaning("The URL of Swift's API. Empty if this process does not serve it.")
            String swiftAddress,

            @Meaning("The URL of SFTP. Empty if this process does not serve it.")
            String sftpAddress,

            @Meaning("The default comes first.") List<String> regions,

            @Meaning("How often an open page should call RenewSession.")
            long renewEveryMillis,

            OwnPassword password,
            OwnSecondFactor secondFactor,

            @Meaning("That of the caller's tenant, or else the cluster's.")
            Branding branding) {}

    public record OwnSecondFactor(
            @Meaning("Whether the caller can only read unless it has passed.")
            boolean required,

            boolean enrolled,
            boolean passed) {}

    /** Whether the caller has a password that it can change. */
    public enum OwnPassword {
        SET,
        /** An account's root can give itself one. */
        UNSET,
        NOT_OFFERED
    }

    BrowserSession begin(AdminRequest request, SignedIn session) throws RequestException {
        Request http = request.signed();
        request.browser().uses(session);
        request.browser().event().by(session.identity());
        request.browser().setCookie(sessions.cookie().set(session.token(), http.secure()));
        return describe(request, Caller.of(session.identity(), http.peer(), http.nowMillis()));
    }

    BrowserSession show(AdminRequest request) throws RequestException {
        return describe(request, request.caller());
    }

    private BrowserSession describe(AdminRequest request, Caller caller) throws RequestException {
        Optional<SignedIn> session = request.browser().session();
        boolean onlyReads = dependencies.identities().safeguards().lacksSecondFactor(caller.identity());
        List<Route> open = routes.stream()
                .filter(route -> !onlyReads || !SecondFactorRoutes.isNeededFor(route))
                .toList();
        Regions regions = Regions.of(dependencies.switches().ofCluster());
        return new BrowserSession(
                Sender.of(caller.identity()),
                session.map(found -> Times.text(found.session().expiresMillis()))
                        .orElse(""),
                session.map(SignedIn::id).orElse(""),
                session.map(SignedIn::holder).orElse(""),
                Offers.of(open, caller, dependencies.identities().access()),
                addresses.s3(request.signed().headers()),
                addresses.swift(request.signed().headers()),
                addresses.sftp(request.signed().headers()),
                Stream.concat(Stream.of(regions.standard()), regions.named().stream())
                        .distinct()
                        .toList(),
                sessions.renewalInterval().toMillis(),
                password(caller),
                secondFactor(caller.identity()),
                branding.forPeopleOf(caller.account().tenant()));
    }

    private OwnSecondFactor secondFactor(Identity.Signed who) throws RequestException {
        return new OwnSecondFactor(
                dependencies.identities().safeguards().needsSecondFactor(who),
                dependencies.identities().factors().of(who).isPresent(),
                who.hasSecondFactor());
    }

    BrowserSession pass(AdminRequest request) throws AdminException, RequestException {
        SignedIn session = current(request);
        dependencies
                .identities()
                .factors()
                .devices()
                .consume(session.identity().principal().userId(), request.required("oneTimeCode"));
        return begin(
                request,
                sessions.with(session, FactorFacts.passedAt(dependencies.clock().millis())));
    }

    private OwnPassword password(Caller caller) throws RequestException {
        String user = caller.user();
        if (user == null || !caller.identity().standing().isHolder()) {
            return OwnPassword.NOT_OFFERED;
        }
        if (user.isEmpty()) {
            return dependencies
                            .identities()
                            .passwords()
                            .rootHasOne(caller.account().id())
                    ? OwnPassword.SET
                    : OwnPassword.UNSET;
        }
        return dependencies
                        .identities()
                        .entities()
                        .withId(User.class, user)
                        .map(User::password)
                        .isPresent()
                ? OwnPassword.SET
                : OwnPassword.NOT_OFFERED;
    }

    void renew(AdminRequest request) throws AdminException, RequestException {
        request.browser()
                .setCookie(sessions.cookie()
                        .set(
                                sessions.renew(current(request)).token(),
                                request.signed().secure()));
    }

    /** The browser loses its cookie even if the sign-out cannot be stored. */
    void end(AdminRequest request) throws AdminException, RefusedException, RequestException {
        SignedIn session = current(request);
        request.browser().setCookie(sessions.cookie().remove(request.signed().secure()));
        sessions.end(session);
    }

    private static SignedIn current(AdminRequest request) throws AdminException {
        return request.browser().session().orElseThrow(() -> AdminException.invalid("a signed request has no session"));
    }
}

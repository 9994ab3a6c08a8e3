package io.coffer.gateway.api.admin.session;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Password;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.PendingSignIns;
import io.coffer.gateway.access.browser.SignedIn;
import io.coffer.gateway.access.federation.CodeRequest;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.federation.Person;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.Passwords;
import io.coffer.gateway.access.identity.SecondFactors;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.safeguard.GuardedCall;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.sender.Identity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the proofs with which people sign in. Thread-safe. */
record SignIns(AdminDependencies dependencies, Federation federation, BrowserSessions browsers) {
    /** Longer than any name that exists. */
    private static final int MAX_NAME = 255;

    private static final int MAX_LDAP_PASSWORD = 2048;
    private static final Pattern REDIRECT = Pattern.compile("https?://[!-~&&[^#]]{1,1000}");

    record SignInMethods(
            @Meaning("Whether people of an LDAP directory can sign in.")
            boolean directory,

            List<SignInProvider> providers) {}

    record SignInProvider(String name, String label) {}

    record ProviderPage(String url) {}

    SignInMethods methods() {
        return new SignInMethods(
                federation.hasDirectory(),
                federation.providersOfConsole().stream()
                        .map(one -> new SignInProvider(
                                one.name(),
                                one.console().label().isEmpty()
                                        ? one.name()
                                        : one.console().label()))
                        .toList());
    }

    ProviderPage beginAtProvider(AdminRequest request) throws AdminException, RequestException {
        String redirectUri = request.required("redirectUri");
        if (!REDIRECT.matcher(redirectUri).matches()) {
            throw AdminException.invalid("'redirectUri' must be the console's address, without a fragment");
        }
        CodeRequest asked = CodeRequest.of(request.required("provider"), redirectUri, dependencies.secrets());
        String url = federation.signInPage(asked, request.flag("fresh"));
        request.browser()
                .setCookie(browsers.pending().keep(asked, request.signed().secure()));
        return new ProviderPage(url);
    }

    SignedIn check(AdminRequest request) throws AdminException, RequestException {
        List<String> given = Stream.of("accessKey", "account", "directoryUser", "code")
                .filter(request::has)
                .toList();
        if (given.size() != 1) {
            throw AdminException.invalid("give one of 'accessKey', 'account', 'directoryUser' and 'code'");
        }
        return switch (given.getFirst()) {
            case "accessKey" -> pass(request, withKey(request));
            case "account" -> withPassword(request);
            case "directoryUser" -> pass(request, withDirectory(request));
            // The answer of a provider works only once, so the code may follow by PassSecondFactor.
            default -> request.has("oneTimeCode") ? pass(request, withCode(request)) : withCode(request);
        };
    }

    /** Asks a person who has a device for its code. The token of the given session must not have left the gateway. */
    private SignedIn pass(AdminRequest request, SignedIn session) throws AdminException, RequestException {
        if (request.flag("lostDevice")) {
            removeLostDevice(request.signed(), session.identity());
        }
        return browsers.with(
                session,
                dependencies.identities().factors().challenge(session.identity(), request.optional("oneTimeCode")));
    }

    /** An operator who has only a password gets no session in which to ask for this. */
    private void removeLostDevice(Request http, Identity.Signed who) throws RequestException {
        Identities identities = dependencies.identities();
        Request signed = http.authenticated(
                http.id(), new Authentication(who, http.payload(), http.headers()), http.peer(), http.nowMillis());
        ActCheck check = identities
                .safeguards()
                .begin(new GuardedCall(
                        AuditEvent.Api.ADMIN, "DeleteSecondFactor", signed, () -> GuardedCall.Arguments.of(Map.of())));
        User user = who.principal() instanceof Principal.User self
                ? identities.entities().require(User.class, who.accountId(), self.name())
                : null;
        try {
            identities
                    .factors()
                    .remove(
                            Caller.of(who, http.peer(), http.nowMillis()).in(check),
                            new SecondFactors.Owner(who.account(), user),
                            "");
        } catch (RequestException e) {
            check.failed(e.error().status());
            throw e;
        }
    }

    private SignedIn withKey(AdminRequest request) throws AdminException, RequestException {
        request.browser().event().detail("method", "key");
        return browsers.withKey(
                SecretText.strip(request.required("accessKey")), Secret.of(request.required("secretKey")));
    }

    private SignedIn withPassword(AdminRequest request) throws AdminException, RequestException {
        String accountName = name(request, "account");
        String userName = request.optional("user").isEmpty() ? "" : name(request, "user");
        String claimed = userName.isEmpty() ? accountName : userName + '@' + accountName;
        request.browser().event().detail("method", "password").claimed(claimed);
        String password = request.required("password");
        String code = request.optional("oneTimeCode");
        Party client = Party.at(request.signed().peer().address().getAddress(), claimed);
        Passwords passwords = dependencies.identities().passwords();
        Account account =
                dependencies.identities().tenants().findAccount(accountName).orElse(null);
        if (account == null || userName.isEmpty()) {
            Password proven = passwords.verifyOfRoot(client, account, password, code);
            return pass(
                    request,
                    browsers.begin(Lineage.of(Objects.requireNonNull(account).id(), proven), Session.Terms.NONE));
        }
        User user = passwords.verify(
                client,
                dependencies
                        .identities()
                        .entities()
                        .find(User.class, account.id(), userName)
                        .orElse(null),
                password,
                code);
        SignedIn session = browsers.begin(Lineage.of(user), Session.Terms.NONE);
        if (!Objects.requireNonNull(user.password()).resetRequired()) {
            return pass(request, session);
        }
        // That session has shown that the account is enabled. Its token never leaves the gateway.
        String next = request.optional("newPassword");
        if (next.isEmpty() || SecretText.strip(next).equals(SecretText.strip(password))) {
            throw new AdminException(
                    403, "PasswordChangeRequired", "this password must be replaced by a different one");
        }
        Request http = request.signed();
        Session.Terms terms = pass(request, session).session().terms();
        User changed = passwords.set(Caller.of(session.identity(), http.peer(), http.nowMillis()), user, next, false);
        request.note("passwordChanged", "true");
        return browsers.begin(Lineage.of(changed), terms);
    }

    private SignedIn withDirectory(AdminRequest request) throws AdminException, RequestException {
        String name = name(request, "directoryUser");
        request.browser().event().detail("method", "directory").claimed(name);
        String password = request.required("password");
        // Directories written in C may end a password at a zero, and so take it for an empty one.
        if (password.length() > MAX_LDAP_PASSWORD || password.indexOf('\0') >= 0) {
            throw AdminException.invalid("'password' must be a text of at most " + MAX_LDAP_PASSWORD + " characters");
        }
        return begin(request, federation.withPassword(name, password));
    }

    private SignedIn withCode(AdminRequest request) throws AdminException, RequestException {
        Request http = request.signed();
        request.browser().event().detail("method", "openid");
        PendingSignIns pending = browsers.pending();
        CodeRequest asked = pending.require(http.headers(), http.secure(), request.required("state"));
        request.browser().setCookie(pending.forget(http.secure()));
        return begin(request, federation.withCode(asked, request.required("code"), request.optional("issuer")));
    }

    private SignedIn begin(AdminRequest request, Federation.Login login) throws RequestException {
        Person person = login.person();
        request.browser()
                .event()
                .detail("origin", login.user().origin())
                .detail("groups", String.join(", ", person.groups()))
                .detail("policies", String.join(", ", person.policies().orElse(List.of())));
        return browsers.begin(
                Lineage.of(login.user()), new Session.Terms("", "", List.of(), Map.of(), person.context()));
    }

    private static String name(AdminRequest request, String field) throws AdminException {
        String name = request.required(field);
        if (name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw AdminException.invalid("'" + field + "' must be a name of at most " + MAX_NAME + " characters");
        }
        return name;
    }
}

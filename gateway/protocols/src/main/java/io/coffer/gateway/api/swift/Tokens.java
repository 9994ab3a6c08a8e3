package io.coffer.gateway.api.swift;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.auth.Credential;
import io.coffer.gateway.access.auth.FlatRights;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.federation.KeystoneLogins;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.Sessions;
import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Issues the tokens of version 1 sign-ins, and finds out whom a token of any issuer stands for. Thread-safe. */
final class Tokens {
    private static final String PREFIX = "AUTH_tk";

    /** That of Swift's own sign-in. */
    private static final Duration LIFE = Duration.ofDays(1);

    /** Longer than any name or key that exists. */
    private static final int MAX_NAME = 255;

    private final Identities identities;
    private final KeystoneLogins cloud;

    Tokens(SwiftDependencies dependencies) {
        this.identities = dependencies.identities();
        this.cloud = dependencies.cloud();
    }

    static RequestException unauthorized(String why) {
        return new RequestException(
                        RequestError.NOT_SIGNED_IN,
                        "This server could not verify that you are authorized to access the document you requested.")
                .because(why);
    }

    /** Answers a sign-in with {@code ACCOUNT:USER} and a password, or with an access key and its secret. */
    void signIn(Call call, Function<AccountId, String> urls) throws RequestException {
        String name = Texts.ofHeader(call.header("X-Auth-User", "X-Storage-User"));
        String secret = Texts.ofHeader(call.header("X-Auth-Key", "X-Storage-Pass"));
        call.event.login().operation("CreateToken").claimed(name);
        if (name.isEmpty() || name.length() > MAX_NAME || secret.isEmpty()) {
            throw unauthorized("the request has no user or no key");
        }
        String token;
        try (Ticket ticket = identities.shares().ticket(call.exchange.transfer())) {
            ticket.awaitLogin(call.stranger(name));
            token = PREFIX
                    + (name.contains(":") ? withPassword(call, name, secret) : withKey(call, name, secret)).token();
        } catch (RequestException e) {
            throw e.error() == RequestError.ACCESS_DENIED ? unauthorized(e.reason()) : e;
        }
        Identity.Signed holder = holder(call, token);
        identities
                .switches()
                .ofAccount(holder.accountId())
                .requireTransport(call.exchange.peer().secure());
        call.dependencies
                .audit()
                .record(call.event.by(holder).target(holder.principal().arn()).succeeded(200));
        call.reply(
                200,
                Headers.of(
                        "X-Storage-Url",
                        urls.apply(holder.accountId()),
                        "X-Auth-Token",
                        token,
                        "X-Storage-Token",
                        token,
                        "X-Auth-Token-Expires",
                        Long.toString(LIFE.toSeconds()),
                        "Cache-Control",
                        "no-store"));
    }

    private Sessions.Issued withPassword(Call call, String name, String password) throws RequestException {
        String[] parts = name.split(":", 2);
        Optional<Account> account = identities.tenants().findAccount(parts[0]);
        User claimed = account.isEmpty()
                ? null
                : identities
                        .entities()
                        .find(User.class, account.get().id(), parts[1])
                        .orElse(null);
        User user = identities.passwords().verify(call.stranger(name), claimed, password);
        if (Objects.requireNonNull(user.password()).resetRequired()) {
            throw unauthorized("the password must be changed");
        }
        return identities.sessions().ofLogin(user, Session.Terms.NONE, LIFE, SessionTokens.Use.SWIFT);
    }

    private Sessions.Issued withKey(Call call, String accessKey, String secret) throws RequestException {
        Identity.Signed holder = identities
                .credentials()
                .find(accessKey)
                .flatMap(key -> key.provenBy(Secret.of(secret), call.nowMillis))
                .map(Credential::identity)
                .orElseThrow(
                        () -> unauthorized("the access key is unknown, disabled or expired, or the secret is wrong"));
        identities.uses().note(holder, call.exchange.peer().address(), "swift", call.nowMillis);
        return identities.sessions().ofKey(holder, Session.Terms.NONE, LIFE, SessionTokens.Use.SWIFT);
    }

    /** A token that this cluster has issued is never shown to the cloud's Keystone. */
    Identity.Signed holder(Call call, String token) throws RequestException {
        if (token.startsWith(PREFIX)) {
            return own(token.substring(PREFIX.length()), SessionTokens.Use.SWIFT);
        }
        if (identities.sessions().read(token).isEmpty()) {
            String service = call.header("X-Service-Token");
            return cloud.withToken(token, isOwn(service) ? "" : service, call.stranger(""))
                    .orElseThrow(
                            () -> unauthorized(
                                    "the token is unknown, revoked, expired or not scoped to a project, or its user is disabled"));
        }
        Identity.Signed holder = own(token, SessionTokens.Use.BEARER);
        Switches switches = identities.switches().ofAccount(holder.accountId());
        if (!switches.get(Switch.KEYSTONE)) {
            throw unauthorized(switches.explain(Switch.KEYSTONE));
        }
        return holder;
    }

    private boolean isOwn(String token) {
        return token.startsWith(PREFIX)
                || (!token.isEmpty() && identities.sessions().read(token).isPresent());
    }

    private Identity.Signed own(String token, SessionTokens.Use use) throws RequestException {
        return underProfile(
                identities
                        .sessions()
                        .holder(token, use)
                        .orElseThrow(
                                () -> unauthorized(
                                        "the token has expired or was revoked, or its key, user, account or tenant is disabled or gone")));
    }

    /** The identity for which the links of a key act. */
    Identity.Signed holder(LinkKey key) throws RequestException {
        Identity.Signed setter = identities
                .credentials()
                .holderOf(key.setter())
                .orElseThrow(
                        () -> unauthorized(
                                "the user or access key that has set the key of the link is disabled or gone, or has a new secret"));
        if (key.member()) {
            return KeystoneLogins.asMember(setter);
        }
        return cloud.isUser(setter) ? setter : underProfile(setter);
    }

    private Identity.Signed underProfile(Identity.Signed holder) throws RequestException {
        return FlatRights.of(holder, identities.switches());
    }
}

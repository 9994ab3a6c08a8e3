package io.coffer.gateway.api.iam.sts;

import io.coffer.common.metadata.identity.Session;
import io.coffer.common.text.SecretText;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.api.iam.query.Parameters;
import io.coffer.gateway.api.iam.query.QueryAction;
import io.coffer.gateway.api.iam.query.QueryApi;
import io.coffer.gateway.api.iam.query.QueryCall;
import io.coffer.gateway.api.iam.query.QueryResult;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The actions of STS, as docs/reference/sts.md describes them. Thread-safe. */
public final class StsActions {
    private static final Duration USUAL_SESSION_TOKEN = Duration.ofHours(12);
    private static final Duration LONGEST_SESSION_TOKEN = Duration.ofHours(36);
    private static final int MAX_WEB_IDENTITY_TOKEN = 20_000;

    private final Identities identities;
    private final RoleSessions roles;
    private final LoginSessions logins;

    private StsActions(Identities identities, Federation federation) {
        this.identities = identities;
        this.roles = new RoleSessions(identities, federation);
        this.logins = new LoginSessions(identities, federation);
    }

    public static QueryApi api(Identities identities, Federation federation) {
        StsActions sts = new StsActions(identities, federation);
        return QueryApi.sts(List.of(
                QueryAction.reading("GetCallerIdentity", sts::getCallerIdentity),
                QueryAction.reading("GetAccessKeyInfo", sts::getAccessKeyInfo),
                QueryAction.changing("GetSessionToken", sts::getSessionToken),
                QueryAction.changing("AssumeRole", sts::assumeRole),
                QueryAction.changing("AssumeDirectoryUser", sts.logins::onBehalf),
                QueryAction.login("AssumeRoleWithWebIdentity", sts::assumeRoleWithWebIdentity),
                QueryAction.login("AssumeRoleWithLDAPIdentity", sts.logins::withPassword),
                QueryAction.login("AssumeRoleWithCertificate", sts.logins::withCertificate)));
    }

    /** No policy can deny it: the message of the refusal would say the same. */
    private QueryResult getCallerIdentity(QueryCall call) throws RequestException {
        Caller caller = caller(call);
        Principal principal = caller.identity().principal();
        return xml -> xml.element("Arn", principal.arn())
                .element("UserId", principal.userId())
                .element("Account", caller.account().id().value());
    }

    /** Unlike Amazon, it tells nothing about the keys of other accounts. */
    private QueryResult getAccessKeyInfo(QueryCall call) throws RequestException {
        Caller caller = caller(call);
        String id = call.parameters().required("AccessKeyId");
        requireNotDenied(call, caller);
        boolean own = id.equals(caller.identity().accessKey())
                || identities
                        .keys()
                        .find(id)
                        .filter(found ->
                                found.key().account().equals(caller.account().id()))
                        .isPresent();
        if (!own) {
            throw call.parameters().invalid("AccessKeyId", "Member must be a key of the caller's account");
        }
        return xml -> xml.element("Account", caller.account().id().value());
    }

    private QueryResult getSessionToken(QueryCall call) throws RequestException {
        Caller caller = caller(call);
        return ownSession(call, caller, SessionWish.of(call.parameters(), USUAL_SESSION_TOKEN, LONGEST_SESSION_TOKEN));
    }

    private QueryResult assumeRole(QueryCall call) throws RequestException {
        Caller caller = caller(call);
        Parameters parameters = call.parameters();
        Optional<RoleArn> role = RoleArn.of(parameters);
        if (role.isPresent()) {
            return roles.withKey(call, caller, role.get());
        }
        if (!parameters.tags("Tags").isEmpty() || parameters.optional("SourceIdentity") != null) {
            throw parameters.invalid("RoleArn", "Member must name a role for a session with tags or a source identity");
        }
        SessionWish wish = SessionWish.of(parameters, SessionWish.USUAL_LIFE, SessionWish.LONGEST_LIFE);
        return Answers.all(
                ownSession(call, caller, wish),
                Answers.assumedRoleUser(caller.identity().principal()));
    }

    /** A session of the caller itself. It has no more rights than the key that asks, so no policy has to allow it. */
    private QueryResult ownSession(QueryCall call, Caller caller, SessionWish wish) throws RequestException {
        Identity.Signed signer = caller.identity();
        call.about(signer.principal().arn());
        requireNotDenied(call, caller);
        Session.Terms terms = wish.terms(identities.policies(), signer.accountId(), "", Map.of(), Map.of());
        Map<String, List<String>> passed = signer.standing().isTemporary()
                ? Map.of()
                : wish.code().verify(call, identities, signer.principal().userId());
        return Answers.credentials(call, identities.sessions().ofKey(signer, terms.with(passed), wish.life()));
    }

    private static void requireNotDenied(QueryCall call, Caller caller) throws RequestException {
        Principal who = caller.identity().principal();
        Verdict verdict = Evaluator.evaluate(who, caller.identity().rights(), call.action(), "*", caller.facts());
        if (verdict.outcome() == Verdict.Outcome.EXPLICIT_DENY) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "User: " + who.arn() + " is not authorized to perform: " + call.action() + " because "
                            + verdict.why());
        }
    }

    private QueryResult assumeRoleWithWebIdentity(QueryCall call) throws RequestException {
        Parameters parameters = call.parameters();
        String token = SecretText.strip(parameters.required("WebIdentityToken"));
        if (token.length() > MAX_WEB_IDENTITY_TOKEN) {
            throw parameters.invalid(
                    "WebIdentityToken", "Member must have length less than or equal to " + MAX_WEB_IDENTITY_TOKEN);
        }
        Optional<RoleArn> role = RoleArn.of(parameters);
        return role.isPresent() ? roles.withToken(call, token, role.get()) : logins.withToken(call, token);
    }

    private Caller caller(QueryCall call) throws RequestException {
        return identities.caller(call.request(), "sts");
    }
}

package io.coffer.gateway.core.policy;

import io.coffer.common.id.AccountId;
import io.coffer.gateway.core.error.RequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The one place where policies of all kinds are combined into a decision. Stateless.
 *
 * <ol>
 *   <li>An explicit deny in any policy wins.
 *   <li>A key's own policy has to allow the request, whatever else does.
 *   <li>The principal's side allows a request if an identity policy, the boundary and a session policy all do, as far as it has the last
 *       two. An account's root needs no identity policy.
 *   <li>For a resource of another account, both the principal's side and the resource's owner have to allow it.
 *   <li>For a resource of the own account, the principal's side is enough. So is a grant of the resource that names more than the account.
 *       If that names the session or everybody, or a user who is in no limited session, neither boundary nor session policy has to allow it.
 *       A role is different in that its trust policy always has to allow the request.
 * </ol>
 *
 * <p>Where facts are given as a map, its keys are condition keys in any case. {@link GivenFacts#ofRequest} has those of every request; those of the
 * principal are added here.
 *
 * @see <a href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_evaluation-logic.html">Policy evaluation logic</a>
 */
public final class Evaluator {
    private static final List<Match.Source> OF_PRINCIPAL =
            List.of(Match.Source.IDENTITY, Match.Source.BOUNDARY, Match.Source.KEY, Match.Source.SESSION);
    private static final List<Match.Source> ALL_BUT_KEY =
            List.of(Match.Source.IDENTITY, Match.Source.BOUNDARY, Match.Source.SESSION);
    private static final List<Match.Source> LIMITS = List.of(Match.Source.BOUNDARY, Match.Source.SESSION);
    private static final List<Match.Source> KEY = List.of(Match.Source.KEY);

    private Evaluator() {}

    /**
     * Decides about a resource that has no policy of its own, as those of {@code iam:} and {@code admin:} actions. Nothing is allowed on an ARN that
     * names another account.
     *
     * @param arn {@code *} for an action without a resource
     */
    public static Verdict evaluate(
            Principal who, Rights rights, String action, String arn, Map<String, List<String>> facts) {
        return simulate(who, rights, action, arn, facts, null, null);
    }

    /** The same for a folder: the action must be allowed on its own ARN, and on every key below it. */
    public static Verdict evaluateWithin(
            Principal who, Rights rights, String action, Resource.InS3 folder, Map<String, List<String>> facts)
            throws RequestException {
        Verdict verdict = evaluate(who, rights, action, folder.arn(), facts);
        for (String key : KeySamples.under(folder, rights, null, new GivenFacts(facts, who, who.account()))) {
            if (verdict.isAllowed()) {
                verdict = simulate(who, rights, action, new Resource.InS3(folder.bucket(), key), facts, null, null);
            }
        }
        return verdict;
    }

    /**
     * Decides whether a principal may assume a role.
     *
     * @param rights {@link Rights#NONE} for a federated principal, about which the trust policy decides alone
     * @param action such as {@code sts:AssumeRole}, {@code sts:AssumeRoleWithWebIdentity} or {@code sts:TagSession}
     */
    public static Verdict assume(
            Principal who,
            Rights rights,
            String action,
            String roleArn,
            TrustPolicy trust,
            Map<String, List<String>> facts) {
        // Only earlier releases have stored such policies.
        if (who instanceof Principal.Federated federated
                && trust.openProviders().contains(federated.providerArn())) {
            return Verdict.notAllowed(
                    action,
                    () ->
                            "the trust policy would admit every customer of the provider; add a condition on the claim sub");
        }
        Resource role = Resource.of(roleArn);
        Question question = question(who, action, role, facts, role.account());
        return decideWithoutLookups(question, rights, new TrustRules(role, trust.statements()));
    }

    /**
     * Decides about any action as a real request would be decided about, except that access control lists and public-access blocks are not
     * looked at.
     *
     * @param policy the policy of the bucket that the ARN names; null for none
     * @param owner the resource's owner; null for the account that the ARN names, or else the principal's
     */
    public static Verdict simulate(
            Principal who,
            Rights rights,
            String action,
            String arn,
            Map<String, List<String>> facts,
            @Nullable BucketPolicy policy,
            @Nullable AccountId owner) {
        return simulate(who, rights, action, Resource.of(arn), facts, policy, owner);
    }

    /** The same for a resource of which more is known than its ARN. */
    public static Verdict simulate(
            Principal who,
            Rights rights,
            String action,
            Resource resource,
            Map<String, List<String>> facts,
            @Nullable BucketPolicy policy,
            @Nullable AccountId owner) {
        AccountId named = owner == null ? resource.account() : owner;
        AccountId account = named == null ? who.account() : named;
        return decideWithoutLookups(
                question(who, action, resource, facts, account), rights, new PolicyRules(account, policy));
    }

    private static Question question(
            Principal who,
            String action,
            Resource resource,
            Map<String, List<String>> facts,
            @Nullable AccountId owner) {
        return new Question(who, S3Actions.spelled(action), resource, new GivenFacts(facts, who, owner));
    }

    private static Verdict decideWithoutLookups(Question question, Rights rights, ResourceRules rules) {
        try {
            return decide(question, rights, rules);
        } catch (RequestException e) {
            throw new IllegalStateException("facts that are given need no lookup that could fail", e);
        }
    }

    /** The rules of a resource that has no policy and no grants. */
    public static ResourceRules ownedBy(AccountId owner) {
        return new PolicyRules(owner, null);
    }

    /**
     * The decision itself.
     *
     * @param rights ignored for a principal without an account
     * @throws RequestException when a fact that decides cannot be looked up now
     */
    public static Verdict decide(Question question, Rights rights, ResourceRules rules) throws RequestException {
        String action = question.action();
        Rights held = question.who().account() == null ? Rights.ROOT : rights;
        Match denial = denial(question, held, rules);
        if (denial != null) {
            return Verdict.denied(action, denial);
        }
        List<Match> matches = new ArrayList<>();
        Match.Source lacking = lacking(question, held, KEY, matches);
        if (lacking != null) {
            return notAllowedBy(lacking, question, held);
        }
        int ofKey = matches.size();
        lacking = lacking(question, held, ALL_BUT_KEY, matches);
        boolean own = rules.isOwn(question);
        if (own && lacking == null && !rules.isAlwaysNeeded()) {
            return Verdict.allowed(action, matches);
        }
        if (!own && lacking != null) {
            return notAllowedBy(lacking, question, held);
        }
        Grant grant = rules.grant(question);
        if (grant.naming() == Naming.NONE && (lacking == null || rules.isAlwaysNeeded())) {
            return Verdict.notAllowed(action, () -> rules.whyNoGrant(question));
        }
        if (lacking != null) {
            matches.subList(ofKey, matches.size()).clear();
            lacking = switch (grant.naming()) {
                case NONE, ACCOUNT -> lacking;
                case IDENTITY -> isInSession(question.who(), held) ? lacking(question, held, LIMITS, matches) : null;
                case SESSION -> null;
            };
            if (lacking != null) {
                return notAllowedBy(lacking, question, held);
            }
        }
        if (grant.statement() != null) {
            matches.add(grant.statement());
        }
        return Verdict.allowed(action, matches);
    }

    /** The first statement of the principal's or the resource's policies that denies the request; null when none does. */
    public static @Nullable Match denial(Question question, Rights rights, ResourceRules rules)
            throws RequestException {
        Match own = rights.isUnlimited() ? null : denial(question, rights);
        return own != null ? own : rules.denial(question);
    }

    private static boolean isInSession(Principal who, Rights rights) {
        return who instanceof Principal.RoleSession
                || !rights.policies(Match.Source.SESSION).isEmpty();
    }

    private static @Nullable Match denial(Question question, Rights rights) throws RequestException {
        for (Match.Source source : OF_PRINCIPAL) {
            for (IdentityPolicy policy : rights.policies(source)) {
                Match denial = policy.denial(question, source);
                if (denial != null) {
                    return denial;
                }
            }
        }
        return null;
    }

    /** The first of these kinds of policy that has to allow the request and does not; null when all do. Adds what allows to {@code matches}. */
    private static Match.@Nullable Source lacking(
            Question question, Rights rights, List<Match.Source> sources, List<Match> matches) throws RequestException {
        if (rights.isUnlimited()) {
            return null;
        }
        for (Match.Source source : sources) {
            List<IdentityPolicy> policies = rights.policies(source);
            boolean needed = source == Match.Source.IDENTITY ? !rights.isRoot() : !policies.isEmpty();
            if (needed) {
                Match permission = permission(question, policies, source);
                if (permission == null) {
                    return source;
                }
                matches.add(permission);
            }
        }
        return null;
    }

    private static @Nullable Match permission(Question question, List<IdentityPolicy> policies, Match.Source source)
            throws RequestException {
        for (IdentityPolicy policy : policies) {
            Match permission = policy.permission(question, source);
            if (permission != null) {
                return permission;
            }
        }
        return null;
    }

    private static Verdict notAllowedBy(Match.Source source, Question question, Rights rights) {
        return Verdict.notAllowedBy(source, question.action(), () -> whyNot(source, question, rights));
    }

    private static String whyNot(Match.Source source, Question question, Rights rights) {
        String what = question.action() + " on " + question.resource().arn();
        return switch (source) {
            case BOUNDARY ->
                "the permissions boundary " + rights.policies(source).getFirst().name() + " does not allow " + what;
            case KEY -> "the key's own policy does not allow " + what;
            case SESSION -> "no session policy allows " + what;
            case IDENTITY, BUCKET, TRUST ->
                "no identity policy of " + question.who().arn() + " allows " + what;
        };
    }

    /** A resource about which nothing but a bucket's policy says anything, if there is one. */
    record PolicyRules(@Nullable AccountId owner, @Nullable BucketPolicy policy) implements ResourceRules {
        @Override
        public @Nullable Match denial(Question question) throws RequestException {
            return policy == null ? null : policy.denial(question, isOwn(question));
        }

        @Override
        public boolean isOwn(Question question) {
            return owner != null && owner.equals(question.who().account());
        }

        @Override
        public Grant grant(Question question) throws RequestException {
            return policy == null ? Grant.NONE : policy.grant(question, isOwn(question));
        }

        @Override
        public String whyNoGrant(Question question) {
            return question.resource().arn() + " belongs to another account, and no policy of it allows "
                    + question.action();
        }
    }

    /** A role. Unlike a bucket, it is closed to its own account too, unless its policy opens it. */
    private record TrustRules(Resource role, Statements trust) implements ResourceRules {
        @Override
        public @Nullable Match denial(Question question) throws RequestException {
            return trust.denial(question, Match.Source.TRUST, role.arn());
        }

        @Override
        public boolean isOwn(Question question) {
            AccountId owner = role.account();
            return owner != null && owner.equals(question.who().account());
        }

        @Override
        public boolean isAlwaysNeeded() {
            return true;
        }

        @Override
        public Grant grant(Question question) throws RequestException {
            return trust.grant(question, Match.Source.TRUST, role.arn());
        }

        @Override
        public String whyNoGrant(Question question) {
            return "no statement of the trust policy of " + role.arn() + " allows " + question.action() + " to "
                    + question.who().arn();
        }
    }
}

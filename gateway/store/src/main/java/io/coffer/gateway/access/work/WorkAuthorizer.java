package io.coffer.gateway.access.work;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.gateway.access.auth.BucketPermissions;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.CredentialSource;
import io.coffer.gateway.access.auth.KnownKeys;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.Match;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.Question;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.policy.Rights;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides about work with the stored identities, policies and settings. Thread-safe; blocks. */
public final class WorkAuthorizer implements WorkRights {
    private static final String DECRYPT = "kms:Decrypt";

    private final Dependencies dependencies;
    private final ResourceFacts resources;
    private final Authors authors;

    /** @param signers the keys and sessions that sign S3 requests */
    public record Dependencies(
            MetadataService metadata,
            ClusterCredentials credentials,
            CredentialSource signers,
            AccessCheck access,
            ResourceFacts resources,
            SwitchSource switches,
            KeyStore keys,
            InstantSource clock) {}

    public WorkAuthorizer(Dependencies dependencies) {
        this.dependencies = dependencies;
        this.resources = dependencies.resources();
        this.authors = new Authors(dependencies.credentials(), dependencies.switches(), dependencies.clock());
    }

    @Override
    public void require(AccountId owner, @Nullable Author author, List<Need> needs) throws RequestException {
        if (resources.isSuspended(owner)) {
            if (needs.isEmpty() && isDeleted(owner)) {
                // The last events of its buckets are still due to the operator's targets, and nobody could take them
                // over.
                return;
            }
            throw WorkStop.because("the bucket's account or its tenant is suspended");
        }
        Authors.Present who = author == null ? null : authors.require(author);
        for (Need need : needs) {
            switch (need) {
                case Need.Action action -> requireAction(who, action);
                case Need.Download(Bucket bucket) -> requireDownload(bucket);
                case Need.Decryption(String keyArn) -> requireDecryption(who, keyArn);
                case Need.Delivery delivery -> requireDelivery(who, delivery);
                case Need.OpenRequest open -> requireAccepted(open);
            }
        }
    }

    private boolean isDeleted(AccountId account) throws RequestException {
        return dependencies
                .metadata()
                .readIfPresent(new AccountQuery.GetAccount(account), Refusal.NO_SUCH_ACCOUNT)
                .isEmpty();
    }

    private void requireAction(Authors.@Nullable Present who, Need.Action need) throws RequestException {
        if (who == null && need instanceof Need.Configuration) {
            return;
        }
        Question question = question(who, need);
        Verdict verdict = Evaluator.decide(
                question,
                who == null ? Rights.ROOT : who.rights(),
                BucketPermissions.ofWork(
                        resources, dependencies.access(), need.bucket(), question.who(), freezing(need)));
        if (!verdict.isAllowed()) {
            throw stop(
                    who,
                    verdict,
                    need.action() + " in the bucket " + need.bucket().name());
        }
    }

    /** The denials that only freeze a configuration, because they also bind the root of the bucket's account. */
    private List<Match> freezing(Need.Action need) throws RequestException {
        BucketPolicy policy = need instanceof Need.Configuration ? resources.policy(need.bucket()) : null;
        return policy == null ? List.of() : policy.allDenials(question(null, need), true);
    }

    /** The bucket's account stands in for an unknown author. */
    private Question question(Authors.@Nullable Present who, Need.Action need) {
        Bucket bucket = need.bucket();
        return new Question(
                who == null ? new Principal.Root(bucket.owner(), "", "") : who.principal(),
                need.action(),
                Resource.InS3.of(bucket, need.key(), who == null ? bucket.tenant() : who.tenant()),
                new WorkFacts(who == null ? null : who.principal(), bucket.owner(), need, now()));
    }

    private static RequestException stop(Authors.@Nullable Present who, Verdict verdict, String wanted) {
        return WorkStop.because(
                verdict.outcome() == Verdict.Outcome.EXPLICIT_DENY || who == null
                        ? verdict.statements().getFirst().describe() + " denies " + wanted
                        : "the author " + who.arn() + " no longer has the permission " + wanted);
    }

    private void requireDownload(Bucket bucket) throws RequestException {
        Switches switches = resources.switches(bucket);
        if (switches.get(Switch.ACCESS_MODE) != Choices.AccessMode.NORMAL) {
            throw WorkStop.because("the objects of the bucket " + bucket.name() + " cannot be read: "
                    + switches.explain(Switch.ACCESS_MODE));
        }
    }

    /** As for a request, only a key for named accounts needs a permission, and any key can be denied. */
    private void requireDecryption(Authors.@Nullable Present who, String arn) throws RequestException {
        AccountId account = who == null ? null : who.principal().account();
        if (who == null || account == null || who.rights().isUnlimited()) {
            return;
        }
        MasterKey key = dependencies.keys().kept(arn);
        Question question = new Question(
                who.principal(),
                DECRYPT,
                Resource.of(key.arn()),
                new WorkFacts(who.principal(), key.account(), null, now()));
        Verdict verdict = Evaluator.decide(question, who.rights(), Evaluator.ownedBy(account));
        if (verdict.outcome() == Verdict.Outcome.EXPLICIT_DENY
                || (!verdict.isAllowed() && key.users().scope() == KeyUsers.Scope.NAMED)) {
            throw stop(who, verdict, DECRYPT + " on " + key.arn());
        }
    }

    private void requireDelivery(Authors.@Nullable Present who, Need.Delivery need) throws RequestException {
        Bucket target = need.target();
        String service = need.write().service();
        Verdict verdict = need.write().verdict(resources, target, need.key(), now());
        if (verdict.outcome() == Verdict.Outcome.EXPLICIT_DENY) {
            throw stop(who, verdict, "s3:PutObject to the service " + service);
        }
        if (verdict.isAllowed() || need.granted()) {
            return;
        }
        if (need.byInvitation()) {
            throw WorkStop.because("the bucket " + target.name() + " no longer invites the service " + service);
        }
        if (who != null) {
            requireAction(who, new Need.Write(target, "s3:PutObject", need.key(), Map.of()));
        }
    }

    private void requireAccepted(Need.OpenRequest open) throws RequestException {
        Request request = open.request();
        Identity sender = new KnownKeys(dependencies.signers()).holderNow(request, now());
        if (sender == null) {
            throw WorkStop.because("the key or the session of the request is no longer valid");
        }
        Request again = request.authenticated(
                        request.id(),
                        new Authentication(sender, request.payload(), request.headers()),
                        request.peer(),
                        now())
                .with(resources.switches(open.bucket()));
        if (dependencies.access().ask(new AccessQuestion(again, open.actions(), request.target(), open.bucket(), null))
                == null) {
            throw WorkStop.because("the sender of the request has lost a permission");
        }
    }

    private long now() {
        return dependencies.clock().millis();
    }
}

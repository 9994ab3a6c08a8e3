package io.coffer.gateway.access.safeguard;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.seal.Hmacs;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The check of one call. Its front end makes it, the code that is about to do a protected act calls {@link #protect}, and the front end reports a failure with
 * {@link #failed}. Used by the call's thread.
 */
public final class ActCheck {

    private static final Logger LOG = LoggerFactory.getLogger(ActCheck.class);

    private static final int FIRST_SERVER_ERROR = 500;

    private final Safeguards safeguards;
    private final Safeguards.Dependencies dependencies;
    private final Identity sender;
    private @Nullable GuardedCall call;
    private final Set<Act> entered = EnumSet.noneOf(Act.class);
    private String approval = "";
    private boolean freshCode;
    private boolean passed;
    private OptionalLong askedMillis = OptionalLong.empty();

    ActCheck(Safeguards safeguards, Safeguards.Dependencies dependencies, Identity sender, @Nullable GuardedCall call) {
        this.safeguards = safeguards;
        this.dependencies = dependencies;
        this.sender = sender;
        this.call = call;
    }

    /**
     * Returns if the act may be done now, and raises its alarm. Otherwise it fails with ApprovalRequired. Call it after the checks of permissions and input, and
     * before the first change. One approval covers all acts of a call.
     *
     * @param subject names the affected thing for people, such as {@code bucket photos}
     * @param ids tell the subject from a later one of the same name
     */
    public void protect(Act act, String subject, Object... ids) throws RequestException {
        check(act, subject, null, Arrays.toString(ids));
    }

    private void check(Act act, String subject, @Nullable AccountId owner, String ids) throws RequestException {
        if (entered.contains(act)) {
            return;
        }
        SafeguardRule rule = safeguards.rule();
        if (rule.approvals()
                && approval.isEmpty()
                && !(sender instanceof Identity.Signed signed && safeguards.isRescueKey(signed))) {
            approval = claim(rule, act, subject, owner, ids);
        }
        pass(rule, act, subject);
    }

    private void pass(SafeguardRule rule, Act act, String subject) throws RequestException {
        passed = true;
        if (rule.alarms()) {
            entered.add(act);
            safeguards
                    .weakenings()
                    .add(new Weakenings.Weakening(
                            callId(),
                            act,
                            subject,
                            sender.principal().arn(),
                            approval,
                            dependencies.clock().millis()));
        }
    }

    /**
     * The same for an act that defends the store and destroys nothing, so that it must not wait for days. The key of a host needs no approval for it, because
     * root on that host could use a rescue key anyway. It must be the only act of its call.
     */
    public void protectUnlessOnHost(Act act, String subject, Object... ids) throws RequestException {
        if (isFromHost()) {
            pass(safeguards.rule(), act, subject);
        } else {
            protect(act, subject, ids);
        }
    }

    /** The same for an act that a thief of a host's key must not do either. Only {@linkplain Safeguards#isRootOnHost root on a host} needs no approval. */
    public void protectUnlessRootOnHost(Act act, String subject, Object... ids) throws RequestException {
        if (safeguards.isRootOnHost(sender)) {
            pass(safeguards.rule(), act, subject);
        } else {
            protect(act, subject, ids);
        }
    }

    private boolean isFromHost() throws RequestException {
        if (!(sender instanceof Identity.Signed signed) || !signed.standing().isHolder()) {
            return false;
        }
        String origin = signed.standing().lineage().accessKey();
        return AccessKey.looksLikeHostKey(origin)
                && dependencies.metadata().read(new IdentityQuery.GetKey(origin)).keys().stream()
                        .anyMatch(AccessKey::isHostKey);
    }

    /** The same for an act on a bucket or on its versions. */
    public void protect(Act act, Bucket bucket, Object... ids) throws RequestException {
        check(
                act,
                "bucket " + bucket.qualifiedName(),
                bucket.owner(),
                List.of(bucket.id(), List.of(ids)).toString());
    }

    /** The same for the trial of another operation with the same arguments. It needs the approval of that operation, and leaves it unused. */
    public void protectTrial(String operation, Act act, String subject) throws RequestException {
        GuardedCall trial = Objects.requireNonNull(call);
        call = new GuardedCall(trial.api(), operation, trial.request(), trial.arguments());
        protect(act, subject);
        if (!approval.isEmpty()) {
            safeguards.approvals().giveBack(approval);
            approval = "";
        }
    }

    /** Whether the call has passed as a protected act. */
    public boolean isProtected() {
        return passed;
    }

    /** The time of day at which the approved call was first sent; empty unless it runs on an approval. */
    public OptionalLong askedMillis() {
        return askedMillis;
    }

    /** Notes that the call has carried an unused one-time code of its sender, which a thief of the session would lack. */
    public void noteFreshCode() {
        freshCode = true;
    }

    public boolean hasFreshCode() {
        return freshCode;
    }

    /** Keeps the alarms of the acts so far, even if the call is refused later. */
    public void keepAlarms() {
        entered.clear();
    }

    /** Gives the approval of a failed call back. The alarm stays if the status allows that something was changed. */
    public void failed(int status) {
        try {
            if (!approval.isEmpty()) {
                safeguards.approvals().giveBack(approval);
            }
            if (!entered.isEmpty() && status < FIRST_SERVER_ERROR) {
                safeguards.weakenings().withdraw(callId());
            }
        } catch (RequestException e) {
            LOG.warn("a protected act has failed, but still counts as done: {}", e.reason());
        }
        approval = "";
        entered.clear();
    }

    private String callId() {
        return call == null ? Work.current().request() : call.request().id();
    }

    private String claim(SafeguardRule rule, Act act, String subject, @Nullable AccountId owner, String ids)
            throws RequestException {
        GuardedCall known = call;
        if (known == null || !(sender instanceof Identity.Signed signed)) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "Approval is needed to " + act.words()
                            + ". Ask for it with a signed call of S3, IAM or the admin API.");
        }
        Actor actor = Actor.of(signed, rule);
        GuardedCall.Arguments arguments = known.arguments().get();
        byte[] exact = JsonValue.encode(
                        List.of(actor.id(), act, subject, ids, known.api(), known.operation(), arguments.exact()))
                .array();
        String fingerprint = HexFormat.of()
                .formatHex(Hmacs.sign(Hmacs.SHA_256, dependencies.sealer().derive("approval"), exact), 0, 16);
        Account account = signed.account();
        String room = account.tenant().isEmpty() ? account.id().value() : account.tenant() + ':';
        Approval.Asked asked = new Approval.Asked(
                act,
                subject,
                known.api().name().toLowerCase(Locale.ROOT) + ':' + known.operation(),
                new TreeMap<>(arguments.shown()),
                fingerprint,
                actor,
                signed.standing().lineage().accessKey(),
                known.request().peer().address().getHostString(),
                dependencies.clock().millis(),
                owner == null ? null : owner.value(),
                room);
        Approvals.Listed found = safeguards
                .approvals()
                .claim(asked, rule, callId(), created -> audit(known, "RequestApproval", created));
        if (found.state() != Approval.State.EXECUTED) {
            throw waiting(found);
        }
        audit(known, "UseApproval", found.request());
        askedMillis = OptionalLong.of(found.request().asked().millis());
        return found.request().id();
    }

    private void audit(GuardedCall known, String operation, Approval request) {
        AuditEvent.Builder event = AuditEvent.begin(
                        known.api(),
                        callId(),
                        dependencies.clock().millis(),
                        known.request().peer().address())
                .by(sender)
                .operation(operation)
                .target(request.asked().subject())
                .detail("approval", request.id())
                .detail("act", request.asked().act())
                .detail("call", known.operation());
        request.asked().arguments().forEach((name, value) -> event.detail("arguments." + name, value));
        dependencies.audit().record(event.succeeded(200));
    }

    private static RequestException waiting(Approvals.Listed found) {
        Approval request = found.request();
        String message =
                "Approval is needed to %s, so this call has become request %s. Repeat it after %s run 'coffer admin approval approve %2$s'%s."
                        .formatted(
                                request.asked().act().words(),
                                request.id(),
                                request.missingApprovers() == 1 ? "another operator has" : "two operators have",
                                found.dueMillis() == 0
                                        ? ""
                                        : ", or from " + Instant.ofEpochSecond(Math.ceilDiv(found.dueMillis(), 1000))
                                                + " unless it is vetoed");
        return new RequestException(RequestError.APPROVAL_REQUIRED, message).with("ApprovalId", request.id());
    }
}

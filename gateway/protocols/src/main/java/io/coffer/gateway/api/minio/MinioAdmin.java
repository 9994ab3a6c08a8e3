package io.coffer.gateway.api.minio;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.safeguard.GuardedCall;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBodyException;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.payload.ObjectBodies;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers MinIO's admin protocol: finds the route, checks the signature, runs the call in the caller's account, and writes the audit event
 * of every change and refusal. Thread-safe; each call runs on a virtual thread of its own.
 */
public final class MinioAdmin implements ExchangeHandler {
    private static final Logger LOG = LoggerFactory.getLogger(MinioAdmin.class);

    public static final String PREFIX = "/minio/admin/";

    /** The actions that its calls need. */
    public static final List<String> ACTIONS = List.of(
            "admin:AddUserToGroup",
            "admin:AttachUserOrGroupPolicy",
            "admin:CreatePolicy",
            "admin:CreateServiceAccount",
            "admin:CreateUser",
            "admin:DataUsageInfo",
            "admin:DeletePolicy",
            "admin:DeleteUser",
            "admin:DisableGroup",
            "admin:DisableUser",
            "admin:EnableGroup",
            "admin:EnableUser",
            "admin:GetBucketQuota",
            "admin:GetGroup",
            "admin:GetPolicy",
            "admin:GetUser",
            "admin:ListGroups",
            "admin:ListServiceAccounts",
            "admin:ListUserPolicies",
            "admin:ListUsers",
            "admin:RemoveServiceAccount",
            "admin:RemoveUserFromGroup",
            "admin:ServerInfo",
            "admin:SetBucketQuota",
            "admin:UpdatePolicyAssociation",
            "admin:UpdateServiceAccount");

    private static final String SERVICE = "s3";

    /** {@code mc} uses the first and newer libraries the second. They have the same calls. */
    private static final List<String> VERSIONS = List.of("v3", "v4");

    private final Dependencies dependencies;
    private final Authenticator withoutRegion;
    private final Authenticator withRegion;
    private final Map<String, MinioRoute> routes = new HashMap<>();

    /** @param auth the settings of S3, of which the allowed skew of clocks holds here too */
    public record Dependencies(
            RequestIds ids,
            AuthSettings auth,
            Identities identities,
            MetadataService metadata,
            ServerInfo info,
            Quotas quotas,
            ResourceFacts resources,
            AuditLog audit,
            InstantSource clock,
            SecureRandom secrets) {}

    public MinioAdmin(Dependencies dependencies) {
        this.dependencies = dependencies;
        AuthSettings auth = dependencies.auth().ofAdmin(List.of(SERVICE));
        this.withoutRegion = new Authenticator(
                auth.withRegions(List.of("")), dependencies.identities().credentials());
        this.withRegion = new Authenticator(auth, dependencies.identities().credentials());
        for (MinioRoute route : Routes.all(dependencies)) {
            VERSIONS.forEach(
                    version -> routes.put(route.method() + ' ' + PREFIX + version + '/' + route.path(), route));
        }
    }

    /**
     * Whether a request that is signed with a region is a call of this protocol. Its signature is also that of an S3 request to the bucket
     * {@code minio}, so it is a call only if its signer can address no bucket of that name. In doubt, S3 answers.
     */
    public boolean isOfNoBucket(Request request) {
        try {
            if (Authenticator.serviceInHeader(request).equals(SERVICE)) {
                Authentication sender =
                        withRegion.authenticate(request, dependencies.clock().millis());
                dependencies.metadata().bucket(request.bucket(), request.tenant(sender.identity()));
            }
            return false;
        } catch (RequestException e) {
            return e.error() == RequestError.NO_SUCH_BUCKET;
        }
    }

    @Override
    public void handle(Exchange exchange) {
        String id = dependencies.ids().nextId();
        try (Work.Scope scope = new Work(id).enter();
                Ticket ticket = dependencies.identities().shares().ticket(exchange.transfer())) {
            Answer answer = answer(exchange, id, ticket);
            ticket.endTurn();
            send(exchange, answer, id);
        }
    }

    private Answer answer(Exchange exchange, String id, Ticket ticket) {
        RequestHead head = exchange.head();
        AuditEvent.Builder event = AuditEvent.begin(
                        AuditEvent.Api.MINIO,
                        id,
                        dependencies.clock().millis(),
                        exchange.peer().address())
                .operation(exchange.head().method())
                .target(head.path());
        MinioException refusal;
        try {
            MinioRoute route = routes.get(head.method() + ' ' + head.path());
            if (route == null) {
                throw MinioException.notOffered(
                        "this call of MinIO's admin protocol. Its own command is 'coffer admin'");
            }
            if (!route.changes()) {
                event.changesNothing();
            }
            Answer answer = run(route, exchange, id, event.operation(route.name()), ticket);
            if (route.changes()) {
                dependencies.audit().record(event.succeeded(answer.status()));
            }
            return answer;
        } catch (MinioException e) {
            refusal = e;
        } catch (RequestException e) {
            refusal = MinioException.of(e);
        } catch (RefusedException e) {
            refusal = MinioException.of(Refusals.toS3(e));
        } catch (RequestBodyException e) {
            refusal = MinioException.badBody("it did not arrive");
        } catch (IOException | RuntimeException e) {
            LOG.error("a call of MinIO's admin protocol failed", e);
            refusal = new MinioException(500, "InternalError", "We encountered an internal error. Please try again.");
        }
        dependencies.audit().record(event.refused(refusal.status(), refusal.code(), refusal.why()));
        return Answer.json(
                refusal.status(),
                Answer.object()
                        .put("Code", refusal.code())
                        .put("Message", refusal.getMessage())
                        .put("Resource", head.path())
                        .put("RequestId", id)
                        .put("HostId", "")
                        .toString());
    }

    private Answer run(MinioRoute route, Exchange exchange, String id, AuditEvent.Builder event, Ticket ticket)
            throws MinioException, RequestException, RefusedException, IOException {
        RequestHead head = exchange.head();
        long now = dependencies.clock().millis();
        Request unsigned = Request.parse(head.method(), head.target(), head.headers(), null);
        Authenticator authenticator = MinioRequests.lacksRegion(unsigned) ? withoutRegion : withRegion;
        Authentication authentication = authenticator.authenticate(unsigned, now);
        Request request = unsigned.authenticated(id, authentication, exchange.peer(), now);
        event.by(request.identity());
        Caller caller = dependencies.identities().caller(request, "minio");
        if (route.changes()) {
            dependencies.identities().safeguards().requireSecondFactor(caller.identity());
        }
        FairShares shares = dependencies.identities().shares();
        ticket.sentBy(caller.identity());
        CallBody body = new CallBody(
                ObjectBodies.open(exchange.body(), authentication.payload(), head.headers()),
                caller.identity(),
                ticket,
                authenticator.secretOf(request),
                new Derivations(shares.bodyKeys(), Party.of(caller.account())),
                dependencies.secrets());
        ticket.awaitTurn(caller.identity());
        ActCheck check = dependencies
                .identities()
                .safeguards()
                .begin(new GuardedCall(
                        AuditEvent.Api.MINIO, route.name(), request, () -> arguments(request, body, event)));
        Answer answer;
        try {
            answer = route.work().run(new Call(request, caller.in(check), dependencies.identities(), body, event));
        } catch (MinioException | RequestException | RefusedException e) {
            // These calls take several steps, so any failure may have left a change behind.
            check.failed(500);
            throw e;
        }
        ticket.answerWith(answer.body().capacity(), exchange.peer().address().getAddress());
        return answer;
    }

    /** The approvers see what the audit log would record. */
    private static GuardedCall.Arguments arguments(Request request, CallBody body, AuditEvent.Builder event) {
        AuditEvent recorded = event.succeeded(200);
        Map<String, String> shown = new HashMap<>(recorded.details());
        shown.put("target", recorded.target());
        List<String> exact = new ArrayList<>(List.of(request.path(), body.exact()));
        request.query()
                .list()
                .forEach(parameter -> exact.addAll(List.of(parameter.name(), String.valueOf(parameter.value()))));
        return new GuardedCall.Arguments(shown, exact);
    }

    private static void send(Exchange exchange, Answer answer, String id) {
        Headers.Builder headers =
                new Headers.Builder().add("x-amz-request-id", id).add("Cache-Control", "no-store");
        if (answer.body().hasRemaining()) {
            headers.add("Content-Type", answer.type());
        }
        exchange.send(new ResponseHead(answer.status(), headers.build()), answer.body());
    }
}

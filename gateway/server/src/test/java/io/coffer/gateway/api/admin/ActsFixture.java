package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Set;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Calls of the admin API and of S3, and the course that every protected act must take. */
abstract class ActsFixture extends OperatorsFixture {

    /** Sends an S3 request as the root. It is a method, a target and perhaps a body. */
    FakeExchange s3(String request, String... headers) {
        String[] parts = request.split(" ", 3);
        byte[] body = (parts.length > 2 ? parts[2] : "").getBytes(StandardCharsets.ISO_8859_1);
        try {
            Headers given = new Headers.Builder()
                    .add("Host", "localhost:9000")
                    .add("Content-Length", Integer.toString(body.length))
                    .add(
                            "Content-MD5",
                            Base64.getEncoder()
                                    .encodeToString(
                                            MessageDigest.getInstance("MD5").digest(body)))
                    .addAll(Headers.of(headers))
                    .build();
            Headers signed = new RequestSigner("ROOT", Secret.of(ROOT_SECRET), "eu-central-1", "s3")
                    .sign(Request.parse(parts[0], parts[1], given, null), RequestSigner.UNSIGNED_PAYLOAD, now)
                    .headers();
            FakeExchange exchange = new FakeExchange(parts[0], parts[1], signed, body);
            gateway.s3().handle(exchange);
            return exchange;
        } catch (RequestException | GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    FakeExchange s3Done(String request, String... headers) {
        return succeeded(s3(request, headers));
    }

    private static FakeExchange succeeded(FakeExchange exchange) {
        assertThat(exchange.status()).as(exchange.text()).isBetween(200, 204);
        return exchange;
    }

    JsonNode needsApproval(Act act, String request) {
        return needsApproval(act, () -> send(request));
    }

    /** The call changes nothing until it is approved, and then uses its approval up. Returns the request. */
    JsonNode needsApproval(Act act, Supplier<FakeExchange> call) {
        String id = approved(act, call);
        group.forgetCalls();
        succeeded(call.get());
        assertThat(group.commands()).anyMatch(ActsFixture::isChange);
        assertThat(stateOf(id)).isEqualTo("EXECUTED");
        return call("GET approvals/" + id);
    }

    /** Returns the id of the approved request. */
    String approved(Act act, Supplier<FakeExchange> call) {
        group.forgetCalls();
        String id = idIn(call.get());
        assertThat(group.commands()).noneMatch(ActsFixture::isChange);
        assertThat(call("GET approvals/" + id).path("act").asString()).isEqualTo(act.name());
        approve(bob, id);
        if (stateOf(id).equals("PENDING")) {
            approve(ann, id);
        }
        return id;
    }

    /** A forced deletion first tries a plain one, and takes that back. */
    private static boolean isChange(Object command) {
        return command instanceof ClusterCommand.SetDocument set
                ? !Set.of(ValueNames.APPROVALS, ValueNames.WEAKENINGS).contains(set.name())
                : !command.getClass().getSimpleName().matches("(Begin|Cancel)BucketDeletion|(Close|Reopen)Partition");
    }

    /** Lets another call land between the check of the next call and its command. */
    void justBefore(Class<?> command, Runnable other) {
        group.intercept(Interceptor.before(_ -> other.run()).times(1).when(call -> command.isInstance(call.message())));
    }
}

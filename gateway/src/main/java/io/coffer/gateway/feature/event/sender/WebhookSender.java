package io.coffer.gateway.feature.event.sender;

import io.coffer.common.seal.Hmacs;
import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.core.outbound.WebAnswer;
import io.coffer.gateway.core.outbound.WebClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.crypto.Mac;

/** Posts each message with the signature of <a href="https://www.standardwebhooks.com">Standard Webhooks</a>. */
final class WebhookSender implements EventSender {
    /** These statuses say that the server is slow or busy. With any other, a consumer may refuse the message itself. */
    private static final Set<Integer> BUSY = Set.of(408, 429, 503, 504);

    private final URI uri;
    private final TargetSecrets secrets;
    private final byte[] key;
    private final WebClient client;
    private final InstantSource clock;

    WebhookSender(TargetUrl url, TargetSecrets secrets, OutboundGuard guard, InstantSource clock) {
        this.uri = url.uri();
        this.secrets = secrets;
        this.key = secrets.signingKey();
        this.client = new WebClient(guard, secrets.trust(), TIMEOUT, WebClient.NO_BODY);
        this.clock = clock;
    }

    @Override
    public void send(EventMessage message) throws IOException, GeneralSecurityException {
        String seconds = Long.toString(clock.instant().getEpochSecond());
        byte[] body = message.body();
        Mac mac = Hmacs.keyed(Hmacs.SHA_256, key);
        mac.update((message.id() + "." + seconds + ".").getBytes(StandardCharsets.UTF_8));
        Map<String, String> headers = new HashMap<>(Map.of(
                "Content-Type",
                "application/json",
                "Webhook-Id",
                message.id(),
                "Webhook-Timestamp",
                seconds,
                "Webhook-Signature",
                "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body))));
        String password = secrets.password();
        if (!secrets.user().isEmpty()) {
            headers.put(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(
                                            (secrets.user() + ":" + password).getBytes(StandardCharsets.UTF_8)));
        } else if (!password.isEmpty()) {
            headers.put("Authorization", password.contains(" ") ? password : "Bearer " + password);
        }
        WebAnswer answer = client.post(uri, headers, body);
        if (!answer.isSuccess()) {
            String reason = uri.getHost() + " answers with status " + answer.status();
            throw BUSY.contains(answer.status()) ? new IOException(reason) : new MessageRefusedException(reason);
        }
    }

    @Override
    public void close() {}
}

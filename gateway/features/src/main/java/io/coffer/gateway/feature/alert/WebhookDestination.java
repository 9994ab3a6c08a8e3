package io.coffer.gateway.feature.alert;

import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebAnswer;
import io.coffer.gateway.core.outbound.WebClient;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Posts each message as one JSON object, as {@code docs/operate/alerts.md} describes. */
public final class WebhookDestination extends Destination {
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    private final WebClient client;
    private final URI url;
    private final Credential token;

    private record Body(
            String text,
            String store,
            String node,
            String time,
            boolean test,
            List<Item> began,
            List<Item> ended,
            int omitted) {}

    private record Item(
            String id,
            String kind,
            String severity,
            String subject,
            String problem,
            String remedy,
            String since,
            String cause) {}

    public WebhookDestination(URI url, Credential token, OutboundGuard guard, Trust trust) {
        this.client = new WebClient(guard, trust, TIMEOUT, MAX_ANSWER_BYTES);
        this.url = url;
        this.token = token;
    }

    @Override
    public String name() {
        return "webhook";
    }

    @Override
    String address() {
        return url.getHost();
    }

    @Override
    String place() {
        return url.toString();
    }

    @Override
    boolean takesConsequences() {
        return true;
    }

    @Override
    void send(Message message) throws IOException {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
        String secret = token.get();
        if (!secret.isEmpty()) {
            headers.put("Authorization", secret.contains(" ") ? secret : "Bearer " + secret);
        }
        // Chat services show this member, and take angle brackets for links and mentions.
        String text = (message.title() + "\n\n" + message.text())
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        Body body = new Body(
                text,
                message.store(),
                message.node(),
                Message.time(message.millis()),
                message.isEmpty(),
                items(message.began()),
                items(message.ended()),
                message.omitted());
        WebAnswer answer = client.post(url, headers, JsonMapper.shared().writeValueAsBytes(body));
        if (!answer.isSuccess()) {
            throw new IOException(url.getHost() + " answers with status " + answer.status());
        }
    }

    private static List<Item> items(List<Notice> notices) {
        return notices.stream()
                .map(one -> new Item(
                        one.id(),
                        one.kind(),
                        one.severity(),
                        one.subject(),
                        one.problem(),
                        one.remedy(),
                        Message.time(one.sinceMillis()),
                        one.cause()))
                .toList();
    }
}

package io.coffer.gateway.api.admin.delivery;

import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebAnswer;
import io.coffer.gateway.core.outbound.WebClient;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Tells the address in {@code delivery.purge-hook} of a purge, so that it can empty a CDN. Thread-safe. */
final class PurgeHook {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ANSWER_BYTES = 64 << 10;

    private final WebClient client;

    /**
     * The body of the POST request.
     *
     * @param address where visitors reach the bucket; empty if none is configured
     */
    record Notice(String bucket, String prefix, String address) {}

    /** Only full operators can name a hook, so it may lie where configured addresses may. */
    PurgeHook(Outbound outbound) {
        this.client = new WebClient(outbound.configured(), Trust.SYSTEM, TIMEOUT, MAX_ANSWER_BYTES);
    }

    /** 502 PurgeHookFailed unless the hook has taken the notice, so that the caller knows to purge again. */
    void send(Switches switches, Notice notice) throws AdminException {
        String hook = switches.get(Switch.PURGE_HOOK);
        if (hook.isEmpty()) {
            return;
        }
        try {
            WebAnswer answer = client.post(
                    URI.create(hook),
                    Map.of("Content-Type", "application/json"),
                    JsonMapper.shared().writeValueAsBytes(notice));
            if (!answer.isSuccess()) {
                throw failed("it answers with status " + answer.status());
            }
        } catch (IOException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    private static AdminException failed(String why) {
        return new AdminException(
                502, "PurgeHookFailed", "the gateways empty their caches, but delivery.purge-hook has failed: " + why);
    }
}

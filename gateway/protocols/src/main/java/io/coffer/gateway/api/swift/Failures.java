package io.coffer.gateway.api.swift;

import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.sender.Identity;
import java.util.Map;

/** Gives refusals Swift's statuses and its form. */
final class Failures {
    private static final Map<Integer, String> REASONS = Map.of(
            401, "Unauthorized", 413, "Request Entity Too Large", 422, "Unprocessable Entity", 502, "Bad Gateway");

    private Failures() {}

    static int status(Call call, RequestException refusal) {
        return switch (refusal.error()) {
            case ACCESS_DENIED -> call.client().identity() instanceof Identity.Anonymous ? 401 : 403;
            case ENTITY_TOO_LARGE, QUOTA_EXCEEDED -> 413;
            case BAD_DIGEST -> 422;
            case REQUEST_TIMEOUT -> 408;
            default -> refusal.error().status();
        };
    }

    /** Such as {@code 404 Not Found}. */
    static String line(int status) {
        return status + " " + reason(status);
    }

    private static String reason(int status) {
        return REASONS.getOrDefault(status, ResponseHead.reason(status));
    }

    /** Records a refusal that the pipeline has not seen, and sends it unless an answer has begun. */
    static void send(Call call, RequestException refusal) {
        int status = status(call, refusal);
        if (!call.isOfPipeline(refusal) && !AuditEvent.isEveryday(status)) {
            call.dependencies
                    .audit()
                    .record(call.event
                            .changesNothing()
                            .refused(status, refusal.error().code(), refusal.reason()));
        }
        if (call.status() != 0) {
            return;
        }
        Headers.Builder headers = new Headers.Builder().addAll(refusal.headers());
        if (status == 401) {
            headers.add("WWW-Authenticate", "Swift realm=\"Coffer\"");
        }
        String message = switch (refusal.error()) {
            case NO_SUCH_KEY, NO_SUCH_BUCKET -> "The resource could not be found.";
            case BUCKET_NOT_EMPTY -> "There was a conflict when trying to complete your request.";
            default -> String.valueOf(refusal.getMessage());
        };
        if (status == 400 || status == 413) {
            // Swift explains these in plain text too, and its command shows only the first 60 characters.
            call.reply(
                    status,
                    headers.add("Content-Type", "text/plain; charset=utf-8").build(),
                    message);
            return;
        }
        call.reply(
                status,
                headers.build(),
                "<html><h1>" + reason(status) + "</h1><p>"
                        + message.replace("&", "&amp;").replace("<", "&lt;") + "</p></html>");
    }
}

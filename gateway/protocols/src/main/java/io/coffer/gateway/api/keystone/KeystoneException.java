package io.coffer.gateway.api.keystone;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;

/** A refusal, with the status and the message that Keystone gives for the same cause. Carries no stack trace. */
final class KeystoneException extends Exception {
    private final int status;
    private final String code;
    private final String why;

    /**
     * @param code Keystone's name of the error, which only the audit log has
     * @param why the reason for the audit log, which must not repeat anything that could be a credential
     */
    KeystoneException(int status, String code, String message, String why) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
        this.why = why;
    }

    KeystoneException(int status, String code, String message) {
        this(status, code, message, message);
    }

    /** The client is told the same whatever the reason is, so that it cannot find out which users exist. */
    static KeystoneException unauthorized(String why) {
        return new KeystoneException(401, "Unauthorized", "The request you have made requires authentication.", why);
    }

    static KeystoneException forbidden(String action, String why) {
        return new KeystoneException(
                403, "Forbidden", "You are not authorized to perform the requested action: " + action + ".", why);
    }

    static KeystoneException missing(String attribute, String target) {
        return new KeystoneException(
                400,
                "ValidationError",
                "Expecting to find " + attribute + " in " + target
                        + ". The server could not comply with the request since"
                        + " it is either malformed or otherwise incorrect. The client is assumed to be in error.");
    }

    /** @param kind such as {@code user} */
    static KeystoneException notFound(String kind, String id) {
        return new KeystoneException(
                404, "NotFound", "Could not find " + kind + ": " + id + ".", "there is no such " + kind);
    }

    /** Translates a refusal of the identity services. */
    static KeystoneException of(RequestException refusal) {
        // Keystone answers an exceeded limit with 403, where IAM has 409.
        int status = refusal.error() == RequestError.LIMIT_EXCEEDED
                ? 403
                : refusal.error().status();
        return new KeystoneException(
                status, refusal.error().code(), String.valueOf(refusal.getMessage()), why(refusal));
    }

    static String why(RequestException refusal) {
        return refusal.why().isEmpty() ? String.valueOf(refusal.getMessage()) : refusal.why();
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }

    String why() {
        return why;
    }

    String title() {
        return switch (status) {
            case 400 -> "Bad Request";
            case 401 -> "Unauthorized";
            case 403 -> "Forbidden";
            case 404 -> "Not Found";
            case 405 -> "Method Not Allowed";
            case 409 -> "Conflict";
            case 413 -> "Request Entity Too Large";
            case 501 -> "Not Implemented";
            case 503 -> "Service Unavailable";
            default -> status < 500 ? "Bad Request" : "Internal Server Error";
        };
    }
}

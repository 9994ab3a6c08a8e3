package io.coffer.gateway.api.minio;

import io.coffer.gateway.core.error.RequestException;

/**
 * A refusal in the terms of MinIO's admin protocol. Clients compare these codes, and some of the texts, so they must stay as they are.
 * Carries no stack trace.
 */
final class MinioException extends Exception {
    private final int status;
    private final String code;
    private final String why;

    MinioException(int status, String code, String message) {
        this(status, code, message, message);
    }

    private MinioException(int status, String code, String message, String why) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
        this.why = why;
    }

    /** Translates what the services that all protocols share have refused. */
    static MinioException of(RequestException e) {
        String message = String.valueOf(e.getMessage());
        String why = e.why().isEmpty() ? message : e.why();
        return switch (e.error()) {
            case ACCESS_DENIED -> denied(why);
            case VALIDATION_ERROR -> invalid(message);
            case MALFORMED_POLICY_DOCUMENT -> new MinioException(400, "XMinioMalformedIAMPolicy", message);
            default -> new MinioException(e.error().status(), e.error().code(), message, why);
        };
    }

    /** @param why for the audit log; the client must get exactly this text, with its full stop */
    static MinioException denied(String why) {
        return new MinioException(403, "AccessDenied", "Access Denied.", why);
    }

    static MinioException invalid(String message) {
        return new MinioException(400, "XMinioAdminInvalidArgument", message);
    }

    static MinioException badBody(String why) {
        return new MinioException(400, "XMinioAdminConfigBadJSON", "The body cannot be read: " + why + ".");
    }

    static MinioException notAllowed(String message) {
        return new MinioException(403, "XMinioIAMActionNotAllowed", message);
    }

    static MinioException noSuchUser(String name) {
        return new MinioException(404, "XMinioAdminNoSuchUser", "The specified user does not exist. (" + name + ")");
    }

    static MinioException noSuchGroup(String name) {
        return new MinioException(404, "XMinioAdminNoSuchGroup", "The specified group does not exist. (" + name + ")");
    }

    static MinioException noSuchPolicy(String name) {
        return new MinioException(404, "XMinioAdminNoSuchPolicy", "The canned policy does not exist. (" + name + ")");
    }

    static MinioException noSuchKey() {
        return new MinioException(
                404,
                "XMinioInvalidIAMCredentials",
                "The specified service account is not found (Specified service account does not exist)");
    }

    /** It does not say whose key it is, because that may be somebody in another account. */
    static MinioException keyTaken(String accessKey) {
        return new MinioException(
                400,
                "XMinioIAMServiceAccountNotAllowed",
                "The access key " + accessKey
                        + " is taken. Access keys, and so the names of these users, are unique in the whole cluster.");
    }

    static MinioException differsInCase(String kind, String name) {
        return new MinioException(
                409,
                "EntityAlreadyExists",
                "There is a " + kind + " whose name differs from " + name + " only in letter case.");
    }

    /** With a status that clients do not repeat. */
    static MinioException notOffered(String what) {
        return new MinioException(501, "NotImplemented", "This is Coffer, which does not offer " + what + ".");
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }

    /** The reason for the operator, which may say more than the message. */
    String why() {
        return why;
    }
}

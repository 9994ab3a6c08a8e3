package io.coffer.gateway.store.remote;

import io.coffer.gateway.core.outbound.Failures;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** A call to a remote has failed. The message names the cause in one short line, and has no secret. */
public final class RemoteException extends IOException {
    private static final Pattern UNSUPPORTED =
            Pattern.compile("NotImplemented|InvalidStorageClass|Unsupported header|missing Object ?Lock");

    private final int status;
    private final String code;

    /** A failure without an answer. */
    public RemoteException(String message) {
        super(Failures.line(message));
        this.status = 0;
        this.code = "";
    }

    public RemoteException(int status, String code, String message) {
        super(Failures.line((code.isEmpty() ? "status " + status : code) + (message.isEmpty() ? "" : ": " + message)));
        this.status = status;
        this.code = code;
    }

    static RemoteException of(Exception failure) {
        RemoteException translated;
        if (failure instanceof AwsServiceException answer && answer.awsErrorDetails() != null) {
            translated = new RemoteException(
                    answer.statusCode(),
                    Objects.requireNonNullElse(answer.awsErrorDetails().errorCode(), ""),
                    Objects.requireNonNullElse(answer.awsErrorDetails().errorMessage(), ""));
        } else {
            translated = new RemoteException(Failures.reason(failure));
        }
        translated.initCause(failure);
        return translated;
    }

    /** Whether the key may not make the call. A store also answers 403 to a wrong signature, or to too many requests. */
    public boolean isDenial() {
        return status == 403 && (code.isEmpty() || code.equals("AccessDenied"));
    }

    /** Whether the store or the bucket lacks the call, one of its headers, its storage class, or Object Lock. */
    public boolean isUnsupported() {
        return status == 501
                || (status == 400
                        && UNSUPPORTED.matcher(String.valueOf(getMessage())).find());
    }

    /** The HTTP status of the answer; 0 if there was none. */
    public int status() {
        return status;
    }

    /** The S3 error code of the answer; empty if there was none, as for HEAD. */
    public String code() {
        return code;
    }
}

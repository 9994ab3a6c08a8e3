package io.coffer.gateway.api.files;

import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.http.ResponseHead;
import java.io.IOException;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A failed operation on a file or folder, with a reason that file protocols can express and a message for the user. */
public final class FileException extends IOException {
    /** The kinds of failure. */
    public enum Reason {
        NOT_FOUND,
        DENIED,
        EXISTS,
        NOT_EMPTY,
        IS_FOLDER,
        NOT_FOLDER,
        INVALID_NAME,
        QUOTA,
        NO_SPACE,
        TOO_LARGE,
        /** Another client has replaced the file. */
        CHANGED,
        UNSUPPORTED,
        FAILED
    }

    private final Reason reason;

    public FileException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Whether the file is a large object of Swift, which cannot be read. */
    boolean isOfSegmentedFile() {
        return getCause() instanceof S3Exception refused && isSegmented(refused);
    }

    private static boolean isSegmented(S3Exception refused) {
        SdkHttpResponse response = refused.awsErrorDetails().sdkHttpResponse();
        return response != null
                && response.firstMatchingHeader(ContentHeaders.SEGMENTED).isPresent();
    }

    /** Makes an S3 call, and translates its failure. */
    public static <T> T translate(Supplier<T> call) throws FileException {
        try {
            return call.get();
        } catch (SdkException e) {
            FileException failure = e instanceof S3Exception refused
                    ? of(refused)
                    : new FileException(Reason.FAILED, String.valueOf(e.getMessage()));
            failure.initCause(e);
            throw failure;
        }
    }

    /** The response to HEAD has only a status. */
    private static FileException of(S3Exception refused) {
        Reason reason = switch (String.valueOf(refused.awsErrorDetails().errorCode())) {
            case "QuotaExceeded" -> Reason.QUOTA;
            case "InsufficientStorage" -> Reason.NO_SPACE;
            case "EntityTooLarge" -> Reason.TOO_LARGE;
            case "KeyTooLongError", "InvalidBucketName", "InvalidURI" -> Reason.INVALID_NAME;
            case "BucketAlreadyExists", "BucketAlreadyOwnedByYou" -> Reason.EXISTS;
            case "BucketNotEmpty" -> Reason.NOT_EMPTY;
            default ->
                switch (refused.statusCode()) {
                    case 403 -> Reason.DENIED;
                    case 404 -> Reason.NOT_FOUND;
                    case 412 -> Reason.CHANGED;
                    case 501 -> Reason.UNSUPPORTED;
                    default -> Reason.FAILED;
                };
        };
        String message = isSegmented(refused)
                ? ContentHeaders.IS_SEGMENTED
                : refused.awsErrorDetails().errorMessage();
        return new FileException(reason, message != null ? message : ResponseHead.reason(refused.statusCode()));
    }
}

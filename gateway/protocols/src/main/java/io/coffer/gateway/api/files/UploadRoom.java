package io.coffer.gateway.api.files;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.gateway.core.header.Keep;
import io.coffer.gateway.core.header.UploadCheck;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;

/**
 * The size up to which the store accepts one file that is being written. Many clients ignore the answer to a close, so a refusal must come with the
 * open or a write. The store is asked again when the file outgrows its last answer. Nothing is reserved, so the commit still decides. Used by one
 * thread at a time.
 */
public final class UploadRoom {
    private final Folders folders;
    private long limit = -1;
    private boolean limitOfParts;

    /**
     * The conditions under which a file will be stored; null for none.
     *
     * @param keeps whether the file exists, so that its new object must keep the attributes of the old one
     */
    public record Condition(
            @Nullable String ifMatch, @Nullable String ifNoneMatch, boolean keeps) {
        public static final Condition NONE = new Condition(null, null, false);
        public static final Condition NEW = new Condition(null, "*", false);

        /** Adds the headers to a request that checks, begins or commits the write. */
        public void addTo(AwsRequestOverrideConfiguration.Builder request) {
            if (ifMatch != null) {
                request.putHeader("If-Match", ifMatch);
            }
            if (ifNoneMatch != null) {
                request.putHeader("If-None-Match", ifNoneMatch);
            }
            if (keeps) {
                request.putHeader(Keep.HEADER, Keep.ALL.toHeader());
            }
        }
    }

    public UploadRoom(Folders folders) {
        this.folders = folders;
    }

    /** Makes the next {@link #require} ask the store again. */
    public void forget() {
        limit = -1;
    }

    /** Whether the last answer of the store admits a file of this size. */
    public boolean covers(long size, boolean inParts) {
        return size <= limit && inParts == limitOfParts;
    }

    /**
     * Throws the refusal that storing a file of this size would get now.
     *
     * @param inParts whether it is stored as a multipart upload
     * @param sent the bytes of the parts that the store already has
     */
    public void require(String key, Condition condition, long size, boolean inParts, long sent) throws FileException {
        if (covers(size, inParts)) {
            return;
        }
        UploadCheck check = new UploadCheck(size - sent, inParts);
        CreateMultipartUploadResponse answer = translate(() -> folders.s3()
                .createMultipartUpload(create -> create.bucket(folders.bucket())
                        .key(key)
                        .overrideConfiguration(request -> {
                            request.putHeader(UploadCheck.HEADER, check.toHeader());
                            condition.addTo(request);
                        })));
        String room = answer.sdkHttpResponse()
                .firstMatchingHeader(UploadCheck.ROOM_HEADER)
                .orElseThrow(() -> new FileException(
                        FileException.Reason.FAILED,
                        "The answer of the store lacks the header " + UploadCheck.ROOM_HEADER + "."));
        limit = sent + Math.min(Long.parseLong(room), Long.MAX_VALUE - sent);
        limitOfParts = inParts;
    }
}

package io.coffer.gateway.store.object;

import io.coffer.common.checksum.Checksummer;
import io.coffer.common.checksum.Md5;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.Upload;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to make an object of an upload's parts.
 *
 * @param upload null if it no longer exists, as when a completion is repeated
 * @param expectedChecksum the object's checksum; null if the client names none
 * @param expectedSize the object's size; -1 if the client names none
 * @param fileTime the time of a file in seconds since 1970; null for none
 */
public record Completion(
        Bucket bucket,
        String key,
        UploadId id,
        @Nullable Upload upload,
        List<PartName> parts,
        @Nullable StoredChecksum expectedChecksum,
        long expectedSize,
        WriteCondition condition,
        @Nullable Long fileTime) {
    public Completion {
        parts = List.copyOf(parts);
    }

    /** The ETag of an object that consists of these parts; empty if their ETags are malformed. */
    String etag() {
        Checksummer md5 = Md5.newChecksummer();
        try {
            for (PartName part : parts) {
                md5.update(ByteBuffer.wrap(HexFormat.of().parseHex(part.etag())));
            }
        } catch (IllegalArgumentException e) {
            return "";
        }
        return HexFormat.of().formatHex(md5.digest()) + "-" + parts.size();
    }

    /** The part that a refusal names. */
    Optional<PartName> numbered(String number) {
        return parts.stream()
                .filter(part -> Integer.toString(part.number()).equals(number))
                .findFirst();
    }
}

package io.coffer.gateway.store.object;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.core.switches.Switches;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a write says about an object besides its bytes.
 *
 * @param attributes are stored with the description of {@code encryption}, in place of any that they have
 * @param condition must hold for the key's current version at the commit
 * @param switches those of the bucket
 * @param versionId is asked at the commit for the id that the client has been told already, which is empty for none
 */
public record NewObject(
        Bucket bucket,
        String key,
        AccountId owner,
        ObjectAttributes attributes,
        WriteEncryption encryption,
        WriteCondition condition,
        Switches switches,
        Supplier<String> versionId) {
    public NewObject {
        attributes = attributes.withEncryption(encryption.encryption());
    }

    public NewObject(
            Bucket bucket,
            String key,
            AccountId owner,
            ObjectAttributes attributes,
            WriteEncryption encryption,
            WriteCondition condition,
            Switches switches) {
        this(bucket, key, owner, attributes, encryption, condition, switches, () -> "");
    }

    NewObject with(WriteEncryption chosen, Supplier<String> id) {
        return new NewObject(bucket, key, owner, attributes, chosen, condition, switches, id);
    }

    ObjectCommand.PutObject madeOf(
            PartitionRef partition, Payload payload, String etag, long size, @Nullable StoredChecksum checksum) {
        return new ObjectCommand.PutObject(
                partition,
                key,
                owner,
                etag,
                size,
                checksum,
                attributes,
                payload,
                condition,
                bucket.versioning(),
                0,
                versionId.get());
    }

    ObjectCommand.ComposeObject composedOf(PartitionRef partition, List<ComposeSource> sources) {
        return new ObjectCommand.ComposeObject(
                partition, key, owner, sources, attributes, condition, bucket.versioning());
    }
}

package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import java.security.SecureRandom;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

final class PartCopyQuotaTest extends ObjectDataFixture {
    @Test
    void aPartCopyThatCannotFitIsRefusedBeforeItsSourceIsRead() throws Exception {
        AccountId owner = group.given()
                .account(new Account(bucket().owner(), "1".repeat(64), "lab", "", false, true, 0))
                .id();
        group.given().object(group.given().bucket("photos", owner), "old", 90);
        new Quotas(metadata, new BucketService(metadata, new BucketCache(metadata, InstantSource.system())))
                .set(
                        new QuotaHolder.OfAccount(owner),
                        new QuotaLimits(new Quantity(100, 9), 9, 0, QuotaLimits.Authority.OPERATOR));
        Bucket bucket = group.bucket("photos");
        ObjectService objects =
                new ObjectService(metadata, reader, writer, tiers.classes(), keylessRules(), () -> random);
        UploadId id = UploadId.create(System.currentTimeMillis(), random);
        // The checksum makes the copy read its source.
        metadata.submit(
                bucket,
                "new",
                partition -> new UploadCommand.CreateUpload(
                        partition,
                        "new",
                        id,
                        owner,
                        owner,
                        ObjectAttributes.EMPTY,
                        ChecksumAlgorithm.SHA256,
                        StoredChecksum.Type.COMPOSITE));
        SourceVersion source = new SourceVersion(
                bucket,
                new CopySource("photos", "old", null),
                objects.lookup().require(bucket, "old", VersionSelector.LATEST));
        KeyStore keys = new KeyStore(metadata, RootKeys.NONE, "us-east-1", InstantSource.system(), new SecureRandom());
        NewPart part = new NewPart(
                bucket,
                objects.lookup().requireUpload(bucket, "new", id),
                1,
                new WriteEncryption(null, null, null, keys, new SecureRandom()),
                Switches.DEFAULT);
        PartCopy copy = new PartCopy(new SourceRange(source, 0, 90), null, part);
        group.forgetCalls();

        assertThatThrownBy(() -> objects.uploads().copyPart(copy, () -> copy)).hasMessageContaining("needs 90 more");

        assertThat(group.calls()).noneMatch(call -> call.isCommand() || call.message() instanceof ObjectQuery<?>);
    }
}

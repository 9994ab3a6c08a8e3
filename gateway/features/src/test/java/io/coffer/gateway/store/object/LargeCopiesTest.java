package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.kms.BuiltInKey;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.metaserver.memory.Interceptor;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Copies that would share their bytes if no split had divided their keys. */
final class LargeCopiesTest extends SplitFixture {
    private static final int PIECE = 6 << 20;
    private static final int PIECES = 860;

    private final ObjectWriter longExtents = writer("replica-3", 64 << 20);
    private final ObjectService service =
            new ObjectService(metadata, reader, longExtents, tiers.classes(), keylessRules(), () -> random);

    private final DataKeys opening = new DataKeys(name -> name.isCustomer() ? KEY : keyStore.wrapping(name, ""));

    /** Makes the object "a" of more than 5 GiB, which take little memory because they are compressed. */
    private void writeLarge(Bucket bucket, WriteEncryption chosen) throws Exception {
        byte[] bytes = new byte[PIECE];
        bytes[PIECE - 1] = 7;
        try (StoredBody stored = longExtents.write(bucket, "a", body(bytes, 70_001), _ -> {}, chosen.sealer(), true)) {
            new BodyIngest(
                            metadata,
                            objects.lookup(),
                            writer,
                            tiers.classes(),
                            objects.locks(),
                            new HashedNames(null, null, null, null))
                    .commitObject(object(bucket, "a", chosen), stored, "e", PIECE, null);
        }
        join(bucket, "a", chosen, Collections.nCopies(PIECES, "a").toArray(String[]::new));
    }

    private ObjectCopy copying(Bucket from, Bucket to, String key) throws RequestException {
        return new ObjectCopy(source(from, "a"), null, object(to, key, plain), null);
    }

    private void copy(Bucket from, Bucket to, String key) throws Exception {
        service.copy(copying(from, to, key), () -> copying(from, to, key));
    }

    private Object copy(Bucket from, NewObject target) throws Exception {
        Replan<ObjectCopy> plan = () -> new ObjectCopy(source(from, "a"), opening, target, null);
        return outcome(() -> service.copy(plan.again(), plan));
    }

    private void beforeTheFirstPart(Callable<?> action) {
        group.intercept(Interceptor.before(_ -> assertThatCode(action::call).doesNotThrowAnyException())
                .times(1)
                .when(call -> call.message() instanceof UploadCommand.PutPart));
    }

    private List<Object> summary(Bucket bucket, String key) throws Exception {
        ObjectVersion version = source(bucket, key).version();
        try (InputStream end = objects.versions().open(bucket, version, version.size() - 2, 2, opening)) {
            return Arrays.asList(
                    version.etag(),
                    version.size(),
                    version.checksum(),
                    version.parts(),
                    version.pieces(),
                    version.attributes(),
                    Arrays.toString(end.readAllBytes()));
        }
    }

    @Tag(Suite.STORAGE)
    @Tag(Suite.CI)
    @Test
    void anObjectOfManyPiecesIsCopiedAcrossACut() throws Exception {
        Bucket bucket = unversioned();
        writeLarge(bucket, plain);
        copy(bucket, bucket, "b");

        group.intercept(Interceptor.before(_ -> split(bucket, "m")).times(1));
        copy(bucket, bucket, "z");

        assertThat(summary(bucket, "z")).isEqualTo(summary(bucket, "b")).contains((long) PIECE * PIECES, "[0, 7]");
        assertThat(uploads(bucket, 9)).isEmpty();
    }

    @Tag(Suite.STORAGE)
    @Test
    void anObjectOfPartsIsCopiedToABucketThatHasMovedAway() throws Exception {
        Bucket from = unversioned();
        Bucket to = unversioned();
        writeLarge(from, plain);
        Upload upload = objects.uploads().create(object(from, "a", plain), OWNER, null, null);
        long half = (long) PIECE * PIECES / 2;
        for (int number = 1; number <= 2; number++) {
            PartCopy part = new PartCopy(
                    new SourceRange(source(from, "a"), (number - 1) * half, half),
                    null,
                    new NewPart(from, upload, number, plain, Switches.DEFAULT));
            objects.uploads().copyPart(part, () -> part);
        }
        objects.uploads().completeWithAllParts(from, "a", upload.id());
        copy(from, to, "b");

        split(to, "");
        copy(from, to, "a");

        assertThat(summary(to, "a")).isEqualTo(summary(to, "b")).contains(2, "[0, 7]");
    }

    @Tag(Suite.STORAGE)
    @Test
    void anEncryptedCopyHasItsOwnOwnerTagsAndLockAndTheNewestKey() throws Exception {
        Bucket from = unversioned();
        Bucket to = versioned();
        buckets.set(to, new BucketSetting.Locks(new ObjectLock(true, null)));
        WriteEncryption chosen = encryption.ofReplica(from, Encryption.STORE_KEY, true, null);
        writeLarge(from, chosen);
        AccountId other = new AccountId("000000000002");
        ObjectAttributes attributes =
                ObjectAttributes.EMPTY.withTags(Map.of("new", "1")).withLock(new VersionLock(null, 0, true));
        NewObject target = new NewObject(to, "a", other, attributes, chosen, WriteCondition.NONE, Switches.DEFAULT);
        copy(from, target);
        List<Object> shared = summary(to, "a");
        split(to, "");
        UUID key = keyStore.builtIn(BuiltInKey.STORE).id();
        keyStore.rotate(key);
        group.execute(group.bucket(to.name()).partitions().getFirst().group(), new RenewSeals(key, 2, List.of()));

        assertThat(copy(from, target)).isInstanceOf(Copied.class);

        assertThat(summary(to, "a")).isEqualTo(shared).contains(target.attributes(), "[0, 7]");
        assertThat(source(to, "a").version().owner()).isEqualTo(other);
        assertThat(usage(to)).isEqualTo("2 versions, " + 2L * PIECE * PIECES + " bytes");
    }

    @Tag(Suite.STORAGE)
    @Test
    void theConditionOfACopyIsCheckedAtItsCommit() throws Exception {
        Bucket bucket = unversioned();
        writeLarge(bucket, customers);
        split(bucket, "m");
        WriteCondition missing = new WriteCondition(List.of(), List.of("*"));
        beforeTheFirstPart(() -> write(bucket, "z", 1, plain));

        assertThat(copy(bucket, new NewObject(bucket, "z", OWNER, ATTRIBUTES, customers, missing, Switches.DEFAULT)))
                .isEqualTo(RequestError.PRECONDITION_FAILED);

        assertThat(uploads(bucket, 9)).isEmpty();
    }

    @Test
    void aCopyWhoseUploadIsAbortedDoesNotBlameAnUploadOfTheClient() throws Exception {
        Bucket bucket = unversioned();
        writeLarge(bucket, customers);
        split(bucket, "m");
        beforeTheFirstPart(() -> {
            UploadId id =
                    group.calls(UploadCommand.CreateUpload.class).getLast().upload();
            return metadata.submit(bucket, "z", partition -> new UploadCommand.AbortUpload(partition, "z", id));
        });

        assertThat(copy(bucket, object(bucket, "z", customers))).isEqualTo(RequestError.OPERATION_ABORTED);
    }

    @Test
    void aCopyThatMeetsASplitIsLeftToTheResponseThatIsKeptAlive() throws Exception {
        Bucket bucket = unversioned();
        write(bucket, "a", 5000, plain);
        ObjectCopy copy = copying(bucket, bucket, "z");
        Upload upload = objects.uploads().create(object(bucket, "b", plain), OWNER, null, null);
        PartCopy part = new PartCopy(
                new SourceRange(source(bucket, "a"), 0, 5000),
                null,
                new NewPart(bucket, upload, 1, plain, Switches.DEFAULT));
        assertThat(objects.share(copy, () -> copy)).isPresent();
        assertThat(objects.uploads().sharePart(part, () -> part)).isPresent();

        split(bucket, "m");
        assertThat(objects.share(copy, () -> copy)).isEmpty();
        split(bucket, "b");
        assertThat(objects.uploads().sharePart(part, () -> part)).isEmpty();
    }
}

package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class BucketDocumentsTest {
    private static final AccountId OWNER = new AccountId("000000000001");

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> 0).upgraded();

    private long nowMillis = 1_000_000;
    private final MetadataService metadata = new MetadataService(
            group, () -> Instant.ofEpochMilli(nowMillis), () -> new SplittableRandom(1), Duration.ofSeconds(1));
    private final BucketDocuments documents =
            new BucketDocuments(metadata, new BucketCache(metadata, () -> Instant.ofEpochMilli(nowMillis)));
    private Bucket bucket = group.given().bucket("b", OWNER);
    private int parsed;

    private void store(String content) {
        bucket = store(bucket, StandardCharsets.UTF_8.encode(content));
    }

    private Bucket store(Bucket of, @Nullable ByteBuffer content) {
        return group.execute(new BucketCommand.SetBucketDocument(of.id(), DocumentKind.CORS, content))
                .bucket();
    }

    private @Nullable String find(Bucket bucket) throws RequestException {
        return documents.find(bucket, DocumentKind.CORS, String.class, content -> {
            parsed++;
            return StandardCharsets.UTF_8.decode(content).toString();
        });
    }

    @Test
    void aBucketWithoutOneCostsNoCall() throws RequestException {
        assertThat(find(bucket)).isNull();
        assertThat(group.calls()).isEmpty();
    }

    @Test
    void aRevisionIsFetchedAndParsedOnce() throws RequestException {
        store("one");
        assertThat(find(bucket)).isEqualTo("one");
        assertThat(find(bucket)).isEqualTo("one");
        assertThat(group.calls()).as("for the document and for its owner").hasSize(2);
        assertThat(parsed).isEqualTo(1);
        Bucket old = bucket;
        store("two");
        assertThat(find(bucket)).isEqualTo("two");
        assertThat(find(old)).as("by who knows of an older one").isEqualTo("two");
        assertThat(parsed).isEqualTo(2);
    }

    @Test
    void oneThatWasRemovedMeanwhileIsNone() throws RequestException {
        store("one");
        store(bucket, null);
        assertThat(find(bucket)).isNull();
    }

    @Test
    void aPolicyCountsWithTheMemoryThatItTakesOnceParsed() throws RequestException {
        String statement =
                "{'Effect':'Deny','Principal':'*','Action':'*','Resource':'arn:aws:s3:::b*'}".replace('\'', '"');
        String text = "{\"Statement\":[" + String.join(",", Collections.nCopies(250, statement)) + "]}";
        BucketPolicy policy = BucketPolicy.parse(StandardCharsets.UTF_8.encode(text), "b");
        int buckets = (int) (BucketDocuments.MAX_BYTES / policy.bytes()) + 1;
        assertThat((long) buckets * text.length())
                .as("as they are stored, all would fit")
                .isLessThan(BucketDocuments.MAX_BYTES);
        List<Bucket> all = IntStream.range(0, buckets)
                .mapToObj(i -> store(group.given().bucket("b" + i, OWNER), ByteBuffer.allocate(1)))
                .toList();
        for (int round = 0; round < 2; round++) {
            for (Bucket one : all) {
                documents.find(one, DocumentKind.CORS, BucketPolicy.class, content -> policy);
            }
        }
        assertThat(group.calls())
                .as("more than one call for each document and one for their owner")
                .hasSizeGreaterThan(buckets + 1);
    }

    @Test
    void theDocumentsOfOneAccountDoNotPushOutThoseOfAnother() throws RequestException {
        assertThatOthersKeepTheirDocuments(_ -> OWNER);
    }

    @Test
    void theDocumentsOfOneTenantDoNotPushOutThoseOfAnother() throws RequestException {
        group.execute(new IdentityCommand.PutTenant(new Tenant("mall", "", true, 0), true));
        assertThatOthersKeepTheirDocuments(i -> {
            AccountId id = new AccountId("%012d".formatted(100 + i));
            group.execute(
                    new AccountCommand.CreateAccount(id, "%064d".formatted(i), "of-mall-" + i, "", false, "mall"));
            return id;
        });
    }

    /** Reads twice as many large documents as the cache holds, each in a bucket of the owner for its number. */
    private void assertThatOthersKeepTheirDocuments(IntFunction<AccountId> owners) throws RequestException {
        List<Bucket> others = IntStream.range(0, 50)
                .mapToObj(i -> store(
                        group.given().bucket("a" + i, new AccountId("000000000002")), ByteBuffer.allocate(64 << 10)))
                .toList();
        for (Bucket one : others) {
            find(one);
        }
        for (int i = 0; i < 2 * (BucketDocuments.MAX_BYTES >> 20); i++) {
            find(store(group.given().bucket("b" + i, owners.apply(i)), ByteBuffer.allocate(1 << 20)));
        }
        parsed = 0;
        for (Bucket one : others) {
            find(one);
        }
        assertThat(parsed).isZero();
    }

    @Test
    void whatIsKeptHasBounds() throws RequestException {
        int buckets = (int) (BucketDocuments.MAX_BYTES >> 20) + 8;
        List<Bucket> all = IntStream.range(0, buckets)
                .mapToObj(i -> store(group.given().bucket("b" + i, OWNER), ByteBuffer.allocate(1 << 20)))
                .toList();
        for (int round = 0; round < 2; round++) {
            for (Bucket one : all) {
                find(one);
            }
        }
        assertThat(parsed).as("some had to be fetched again, not all").isBetween(buckets + 8, 2 * buckets - 8);
    }

    @Test
    void anAnswerThatAChangeHasOvertakenDoesNotHideTheChange() throws RequestException {
        BucketCache buckets = new BucketCache(metadata, () -> Instant.ofEpochMilli(nowMillis));
        buckets.fetch("b");
        Interceptor overtaking = (call, proceed) -> {
            CompletableFuture<Reply> outdated = proceed.get();
            store("one");
            buckets.put(bucket);
            return outdated;
        };
        group.intercept(overtaking.times(1));
        buckets.fetch("b");
        assertThat(buckets.getCached("b").settings().documents()).containsKey(DocumentKind.CORS);
        assertThat(group.calls()).as("it did not ask again").hasSize(2);
        nowMillis += BucketCache.MAX_AGE_MILLIS;
        group.execute(new BucketCommand.BeginBucketDeletion(bucket.id()));
        group.execute(new BucketCommand.FinishBucketDeletion(bucket.id()));
        group.given().bucket("b", OWNER);
        assertThat(buckets.getCached("b").id()).isEqualTo(new BucketId(2));
        assertThat(buckets.getCached("b").id())
                .as("a bucket of the same name made anew")
                .isEqualTo(new BucketId(2));
    }
}

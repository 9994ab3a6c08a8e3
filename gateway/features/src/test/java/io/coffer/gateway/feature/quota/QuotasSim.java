package io.coffer.gateway.feature.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.QuotaUse;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Gateways write, delete, create buckets, move accounts and change quotas over three bucket groups. Inside any call another gateway may act,
 * and a gateway may die before or after it. No write may take a holder above an acknowledged limit, and no room may be lost for good.
 */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
final class QuotasSim {
    private static final int RUNS = 40;
    private static final int STEPS = 200;
    private static final long NONE = QuotaLimits.UNLIMITED;
    private static final List<String> TENANTS = List.of("campus", "mall");
    private static final List<AccountId> ACCOUNTS =
            IntStream.rangeClosed(1, 3).mapToObj(IdCodec::account).toList();

    @Test
    void noWriteExceedsAQuotaAndAllOfItCanBeUsed() throws Exception {
        Seeds.simulate("QuotasSim", RUNS, seed -> {
            try (Run run = new Run(new Random(seed))) {
                run.simulate();
            }
        });
    }

    /** The end of a gateway. */
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final class Run implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private final Random random;
        private final ManualTime time = new ManualTime(1_800_000_000_000L);
        private final MemoryMetadata groups = new MemoryMetadata(time).upgraded();
        private final MetadataService metadata;
        private final BucketService service;
        private final Quotas quotas;
        private final List<Bucket> buckets = new ArrayList<>();

        /** The limits that must hold: the higher one while a change is under way or its gateway has died. */
        private final Map<QuotaHolder, Long> bounds = new HashMap<>();

        /** Lacks the accounts whose move was not acknowledged. */
        private final Map<AccountId, String> tenants = new HashMap<>();

        private final Set<Object> changing = new HashSet<>();
        private int depth;
        private int names;

        Run(Random random) throws RequestException {
            this.random = random;
            InstantSource clock = () -> Instant.ofEpochMilli(time.millis());
            Random ids = new Random(random.nextLong());
            metadata = new MetadataService(groups, clock, () -> ids, Duration.ofSeconds(10));
            service = new BucketService(metadata, new BucketCache(metadata, clock));
            quotas = new Quotas(metadata, service);
            for (int group = 1; group <= 3; group++) {
                groups.given().group(new MetadataGroup(new GroupId(group), List.of()));
            }
            TENANTS.forEach(name -> groups.execute(new IdentityCommand.PutTenant(new Tenant(name, "", true, 0), true)));
            for (AccountId id : ACCOUNTS) {
                groups.execute(
                        new AccountCommand.CreateAccount(id, id.value(), "a" + id, "", false, TENANTS.getFirst()));
                tenants.put(id, TENANTS.getFirst());
                createBucket(id);
            }
            groups.intercept(this::intercept);
        }

        private CompletableFuture<Reply> intercept(MetadataCall call, Supplier<CompletableFuture<Reply>> proceed) {
            if (!Thread.currentThread().equals(thread) || depth == 0) {
                return proceed.get();
            }
            disturb();
            Bucket written = call.message() instanceof ObjectCommand.PutObject put
                    ? buckets.stream()
                            .filter(bucket -> bucket.id().equals(put.partition().bucket()))
                            .findFirst()
                            .orElseThrow()
                    : null;
            long before = written == null ? 0 : bytes(written);
            CompletableFuture<Reply> reply = proceed.get();
            if (written != null && bytes(written) > before) {
                bounds.forEach((holder, bound) -> assertThat(!covers(holder, written) || recount(holder) <= bound)
                        .as("%s is within %d", holder, bound)
                        .isTrue());
            }
            disturb();
            return reply;
        }

        private void disturb() {
            if (depth < 3 && random.nextInt(6) == 0) {
                act();
            }
            if (random.nextInt(60) == 0) {
                throw new Killed();
            }
        }

        void simulate() throws Exception {
            for (int step = 0; step < STEPS; step++) {
                act();
            }
            new QuotaSurvey(quotas).run(_ -> true);
            groups.accounts().forEach(account -> tenants.put(account.id(), account.tenant()));
            for (QuotaUse use : quotas.list("", 0, Query.MAX_PAGE).quotas()) {
                assertThat(use.used().bytes()).isEqualTo(recount(use.quota().holder()));
            }
            for (Bucket created : buckets) {
                long left = metadata.allowances().uses(metadata.again(created)).stream()
                        .mapToLong(use -> use.left().bytes())
                        .min()
                        .orElse(NONE);
                if (left != NONE) {
                    put(created, "rest", (int) Math.max(0, left));
                    assertThatThrownBy(() -> put(created, "more", 1)).hasMessageStartingWith("QUOTA_EXCEEDED");
                }
            }
        }

        private void act() {
            depth++;
            try {
                switch (random.nextInt(20)) {
                    case 0, 1 -> setQuota();
                    case 2 -> move(any(ACCOUNTS), any(TENANTS));
                    case 3 -> createBucket(any(ACCOUNTS));
                    case 4, 5, 6, 7 -> delete(any(buckets), "k" + random.nextInt(4));
                    default -> put(any(buckets), "k" + random.nextInt(4), random.nextInt(100));
                }
            } catch (RefusedException e) {
                assertThat(e.refusal()).isEqualTo(Refusal.QUOTA_EXCEEDED);
            } catch (RequestException e) {
                throw new AssertionError(e);
            } catch (Killed _) {
                // Another gateway takes its place.
            } finally {
                depth--;
            }
        }

        private void setQuota() throws RefusedException, RequestException {
            QuotaHolder holder = any(List.of(
                    new QuotaHolder.OfTenant(any(TENANTS)),
                    new QuotaHolder.OfAccount(any(ACCOUNTS)),
                    new QuotaHolder.OfBucket(any(buckets).id())));
            long limit = random.nextInt(5) == 0 ? NONE : Math.max(0, recount(holder) + random.nextInt(-50, 300));
            if (changing.add(holder)) {
                try {
                    bounds.computeIfPresent(holder, (_, before) -> Math.max(before, limit));
                    quotas.set(
                            holder,
                            new QuotaLimits(new Quantity(limit, NONE), NONE, 0, QuotaLimits.Authority.OPERATOR));
                    bounds.put(holder, limit);
                } finally {
                    changing.remove(holder);
                }
            }
        }

        private void move(AccountId account, String tenant) throws RefusedException, RequestException {
            if (changing.add(account)) {
                try {
                    tenants.remove(account);
                    metadata.submit(new IdentityCommand.SetAccountTenant(account, tenant));
                    quotas.enforce(new QuotaHolder.OfAccount(account));
                    quotas.enforce(new QuotaHolder.OfTenant(tenant));
                    tenants.put(account, tenant);
                } finally {
                    changing.remove(account);
                }
            }
        }

        private void createBucket(AccountId owner) throws RequestException {
            buckets.add(service.create(
                    new BucketName("", "b" + names++), false, owner, "us-east-1", "", BucketSettings.UNSET));
        }

        private void put(Bucket bucket, String key, int size) throws RefusedException, RequestException {
            metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.PutObject(
                            partition,
                            key,
                            bucket.owner(),
                            "etag",
                            size,
                            null,
                            ObjectAttributes.EMPTY,
                            new Payload.Inline(ByteBuffer.allocate(size)),
                            WriteCondition.NONE,
                            Versioning.UNVERSIONED));
        }

        private void delete(Bucket bucket, String key) throws RefusedException, RequestException {
            metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.DeleteObject(
                            partition,
                            new DeleteTarget(key, null, WriteCondition.NONE, -1, -1, false, null, null, false),
                            Versioning.UNVERSIONED,
                            bucket.owner()));
        }

        private boolean covers(QuotaHolder holder, Bucket bucket) {
            return switch (holder) {
                case QuotaHolder.OfTenant(String tenant) -> tenant.equals(tenants.get(bucket.owner()));
                case QuotaHolder.OfAccount(AccountId account) -> account.equals(bucket.owner());
                case QuotaHolder.OfBucket(BucketId id) -> id.equals(bucket.id());
            };
        }

        private long recount(QuotaHolder holder) {
            return buckets.stream()
                    .filter(bucket -> covers(holder, bucket))
                    .mapToLong(this::bytes)
                    .sum();
        }

        private long bytes(Bucket bucket) {
            Partition partition = bucket.partitions().getFirst();
            return groups.ask(partition.group(), new GetUsage(MetadataService.ref(bucket, partition)))
                    .bytes();
        }

        private <T> T any(List<? extends T> all) {
            return all.get(random.nextInt(all.size()));
        }

        @Override
        public void close() {
            groups.close();
        }
    }
}

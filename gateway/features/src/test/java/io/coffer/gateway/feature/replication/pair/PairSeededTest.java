package io.coffer.gateway.feature.replication.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both sites change the same items at random, while calls are lost, senders restart and the clocks disagree. */
@Tag(Suite.FEATURES)
class PairSeededTest {
    private static final int STEPS = 150;

    @Test
    void bothSitesConvergeNothingDeletedReturnsAndTrafficStops() {
        Seeds.simulate("PairSeededTest", 40, PairSeededTest::run);
    }

    private static void run(long seed) throws Exception {
        Random random = new Random(seed);
        try (PairSite a = new PairSite(1);
                PairSite b = new PairSite(2)) {
            b.now += Duration.ofHours(random.nextInt(-1, 2)).toMillis();
            a.addAccount();
            a.pairWith(b, "pair");
            a.settle();
            List<String> users = new ArrayList<>();
            Set<String> deleted = new HashSet<>();
            AtomicBoolean cut = new AtomicBoolean();
            for (PairSite site : List.of(a, b)) {
                site.losesQuestion = () -> cut.get() || random.nextInt(10) == 0;
                site.losesAnswer = () -> random.nextInt(10) == 0;
            }
            for (int step = 0; step < STEPS; step++) {
                PairSite site = random.nextBoolean() ? a : b;
                site.now += random.nextInt(2000);
                switch (random.nextInt(20)) {
                    case 0 -> cut.set(!cut.get());
                    case 1 -> site.restart();
                    case 2, 3, 4, 5, 6, 7 -> site.send();
                    case 8, 9, 10, 11, 12 -> changeBucket(site, random);
                    default -> changeUser(site, random, users, deleted);
                }
            }
            for (PairSite site : List.of(a, b)) {
                site.losesQuestion = () -> false;
                site.losesAnswer = () -> false;
            }
            a.settle();

            assertThat(a.differences()).isEmpty();
            assertThat(Stream.concat(a.problems().stream(), b.problems().stream()))
                    .isEmpty();
            users.forEach(name -> assertThat(a.user(name) == null).as(name).isEqualTo(deleted.contains(name)));
            a.group.forgetCalls();
            b.group.forgetCalls();
            a.settle();
            assertThat(a.group.commands()).isEmpty();
            assertThat(b.group.commands()).isEmpty();
        }
    }

    private static void changeBucket(PairSite site, Random random) throws Exception {
        String name = "bucket-" + random.nextInt(3);
        DocumentKind kind = random.nextBoolean() ? DocumentKind.POLICY : DocumentKind.TAGGING;
        Bucket bucket = site.bucket(name);
        if (bucket == null) {
            site.addBucket(site.root, name);
            return;
        }
        switch (random.nextInt(5)) {
            case 0 -> site.buckets.delete(bucket);
            case 1 -> site.buckets.remove(bucket, kind);
            default -> site.put(name, kind, "document " + random.nextInt(3));
        }
    }

    private static void changeUser(PairSite site, Random random, List<String> users, Set<String> deleted) {
        if (users.size() - deleted.size() < 3) {
            users.add(site.addUser(PairSite.ACME, "user" + users.size()).name());
            return;
        }
        User user = site.user(users.get(random.nextInt(users.size())));
        if (user == null) {
            return;
        }
        String key = "KEY" + random.nextInt(3);
        switch (random.nextInt(10)) {
            case 0 -> {
                site.execute(
                        new IdentityCommand.DeleteEntity(user.id(), user.info().revision(), true));
                deleted.add(user.name());
            }
            case 1, 2 -> site.put(user.withEnabled(!user.enabled()));
            case 3 -> site.put(user.withoutSessions());
            case 4, 5 ->
                site.put(user.withPermissions(user.permissions()
                        .withInline(
                                "policy" + random.nextInt(2), random.nextBoolean() ? null : "{}" + random.nextInt(3))));
            default -> {
                if (site.key(key) == null) {
                    site.addKey(user, key, "secret" + random.nextInt());
                } else {
                    site.execute(
                            random.nextBoolean()
                                    ? new AccountCommand.DeleteAccessKey(key)
                                    : new AccountCommand.SetAccessKeyEnabled(key, random.nextBoolean()));
                }
            }
        }
    }
}

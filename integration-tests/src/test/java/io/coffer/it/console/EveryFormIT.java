package io.coffer.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/**
 * Presses every button of every page on a narrow screen, and holds each form and field to the rules of {@link FormChecks}. It finds them by itself.
 * {@code -Dcoffer.pages=/people,/keys} limits it to these pages and those below them.
 */
@Tag(Suite.CONSOLE)
final class EveryFormIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    @Timeout(1800)
    void everyPageFormAndFieldKeepsTheRules(@TempDir Path directory) throws Exception {
        String pages = System.getProperty("coffer.pages", "/");
        try (StoreProcess process = StoreProcess.start(List.of(directory));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.open(store.adminEndpoint(), options -> options.setViewportSize(390, 800))
                        .signIn(store.accessKey(), store.secretKey())) {
            fill(store);
            FormChecks checks = new FormChecks(console);
            new Tour(console, checks).visit(List.of(pages.split(",")));

            System.out.println(checks.summary());
            assertThat(checks.faults).isEmpty();
            if (pages.equals("/")) {
                assertThat(checks.opened).hasSizeGreaterThan(60);
                assertThat(checks.sent).hasSizeGreaterThan(40);
                assertThat(checks.kinds).containsAll(FormChecks.SAMPLES.keySet());
            }
        }
    }

    /** Gives the lists a row, because most forms belong to one. */
    private static void fill(Store store) {
        store.s3().createBucket(create -> create.bucket("archive").objectLockEnabledForBucket(true));
        store.s3().createBucket(create -> create.bucket("cold"));
        store.s3().putObject(put -> put.bucket("archive").key("notes.txt"), RequestBody.fromString("notes"));
        // A field for a day appears only after a choice, or in a rule that has one.
        LifecycleRule dated = LifecycleRule.builder()
                .id("dated")
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.prefix("old/"))
                .expiration(expiration -> expiration.date(Instant.parse("2099-01-01T00:00:00Z")))
                .build();
        store.s3()
                .putBucketLifecycleConfiguration(
                        put -> put.bucket("archive").lifecycleConfiguration(rules -> rules.rules(dated)));
        String policy =
                "{\\\"Statement\\\":{\\\"Effect\\\":\\\"Allow\\\",\\\"Action\\\":\\\"s3:GetObject\\\",\\\"Resource\\\":\\\"*\\\"}}";
        for (String call : List.of(
                "POST tenants {'name':'acme'}",
                "POST accounts {'name':'acme','tenant':'acme'}",
                "POST accounts/root/users {'name':'ann'}",
                "POST accounts/root/groups {'name':'staff'}",
                "POST accounts/root/policies {'name':'AaaReading','document':'" + policy + "'}",
                "POST keys {'account':'root'}",
                "PATCH buckets/archive/quota {'bytes':1000000000}",
                "PATCH buckets/archive/rate-limit {'reads':100000}",
                "PUT buckets/archive/window {'length':'7d'}",
                "PUT remotes/self {'endpoint':'%s','accessKey':'%s','secretKey':'%s'}"
                        .formatted(store.endpoint(), store.accessKey(), store.secretKey()))) {
            String[] words = call.split(" ", 3);
            var answer = store.admin(words[0], "/v1/" + words[1])
                    .body(words[2].replace('\'', '"'))
                    .send();
            assertThat(answer.status()).as(call + ": " + answer.text()).isLessThan(300);
        }
    }
}

package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The locks of versions in listings. */
final class ListedLocksTest {
    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    @ParameterizedTest
    @ValueSource(strings = {"/vault?list-type=2", "/vault?versions"})
    void aListingShowsOnlyTheLocksThatAreAskedForAndMayBeRead(String listing) throws RequestException {
        MemoryGateways.Client owner = store.newAccount("owner");
        String until = Instant.ofEpochMilli(store.now())
                .plus(Duration.ofDays(2))
                .truncatedTo(ChronoUnit.DAYS)
                .plusMillis(1)
                .toString();
        owner.ok("PUT", "/vault", "", "x-amz-bucket-object-lock-enabled", "true");
        owner.ok(
                "PUT",
                "/vault/a",
                "",
                "Content-MD5",
                "1B2M2Y8AsgTpgAmY7PhCfg==",
                "x-amz-meta-author",
                "ann",
                "x-amz-object-lock-mode",
                "GOVERNANCE",
                "x-amz-object-lock-retain-until-date",
                until,
                "x-amz-object-lock-legal-hold",
                "ON");
        String retention = "<LockMode>GOVERNANCE</LockMode><RetainUntilDate>" + until + "</RetainUntilDate>";
        String hold = "<LegalHold>ON</LegalHold>";
        String withLocks = listing + "&metadata=locks";

        assertThat(owner.ok("GET", withLocks, "").text())
                .contains(retention, hold)
                .doesNotContain("UserMetadata");
        assertThat(owner.ok("GET", listing, "").text()).doesNotContain(retention, hold);
        assertThat(owner.ok("GET", listing + "&metadata=true", "").text()).doesNotContain(retention, hold);
        assertThat(lister(owner, "s3:GetObjectRetention")
                        .ok("GET", withLocks, "")
                        .text())
                .contains(retention)
                .doesNotContain(hold);
        assertThat(lister(owner, "s3:GetObjectLegalHold")
                        .ok("GET", withLocks, "")
                        .text())
                .contains(hold)
                .doesNotContain(retention);
    }

    private static MemoryGateways.Client lister(MemoryGateways.Client owner, String action) throws RequestException {
        return owner.limitedTo(MemoryGateways.policy(
                "{'Effect':'Allow','Action':['s3:List*','%s'],'Resource':'*'}".formatted(action)));
    }
}

package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The commands for reports, prices and statements, after real requests. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.FEATURES)
final class ReportCommandsIT {
    private final Store store;

    ReportCommandsIT(Store store) {
        this.store = store;
    }

    @AfterEach
    void removePrices() {
        store.admin("DELETE", "/v1/prices/this").send();
    }

    @Test
    void requestsAppearInReportsAndOnTheStatement() {
        try (Store customer = store.newAccount()) {
            String bucket = customer.newBucket();
            customer.request("PUT", "/" + bucket + "/a").body(new byte[2 << 20]).send();
            for (int i = 0; i < 3; i++) {
                customer.request("GET", "/" + bucket + "/a").send();
            }
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(admin(customer, "usage report --json")).contains("\"bytesOut\":6291456"));

            assertThat(admin(customer, "usage report --from yesterday --top 1 --order traffic"))
                    .contains(bucket, "BYTES OUT", "6.00 MiB", "The period is from");
            assertThat(admin(store, "usage report --csv --bucket " + bucket))
                    .hasLineCount(2)
                    .contains("\"'" + customer.accountId() + '"', ",6291456,");
            assertThat(admin(customer, "usage series --from 24h --step hour --csv"))
                    .hasLineCount(25);
            assertThatThrownBy(() -> admin(customer, "usage statement --csv"))
                    .hasMessageContaining("no price list applies");

            admin(store, "price set --currency eur --reads 10 --policy ec-4+2=1 --policy ec-8+3=2");
            admin(store, "price set --bytes-out 512 --policy EC-4+2=default");
            assertThat(admin(store, "price list")).contains("{\"ec-8+3\":\"2\"}");
            assertThatThrownBy(() -> admin(store, "price set --from last --currency EUR"))
                    .hasMessageContaining("--force");
            assertThat(admin(customer, "usage statement"))
                    .startsWith("Provisional statement")
                    .endsWith("Total: 3.03 EUR\n");

            admin(store, "price delete --from this");
            assertThat(admin(store, "price list --json")).isEqualTo("[]\n");
        }
    }

    /** Fails with the command's complaint. */
    private static String admin(Store caller, String command) {
        String line = "--admin %s --access-key %s --secret-key=%s %s"
                .formatted(caller.adminEndpoint(), caller.accessKey(), caller.secretKey(), command);
        String[] words = line.split(" ", -1);
        StringWriter out = new StringWriter();
        int code = new AdminCommand()
                .commandLine(words)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(words);
        assertThat(code).as(out.toString()).isZero();
        return out.toString();
    }
}

package io.coffer.it.inventory;

import static io.coffer.it.inventory.InventorySetup.ID;
import static io.coffer.it.inventory.InventorySetup.configure;
import static io.coffer.it.inventory.InventorySetup.daily;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.s3.model.InventoryConfiguration;

@ExtendWith(StoreExtension.class)
class GetBucketInventoryConfigurationIT {
    @Test
    void theOwnerGetsItAsItWasGiven(Store root) {
        Store store = root.newAccount();
        String bucket = store.newBucket();
        InventoryConfiguration.Builder full = daily(
                        bucket,
                        to -> to.prefix("in/v").accountId(store.accountId()).encryption(with -> with.sses3(_ -> {})))
                .filter(filter -> filter.prefix("a&b"))
                .includedObjectVersions("All")
                .schedule(schedule -> schedule.frequency("Weekly"))
                .optionalFieldsWithStrings("ETag", "Size");
        for (InventoryConfiguration.Builder given : List.of(daily(bucket), full)) {
            configure(store, bucket, given.isEnabled(false));
            assertThat(store.s3()
                            .getBucketInventoryConfiguration(
                                    get -> get.bucket(bucket).id(ID))
                            .inventoryConfiguration())
                    .isEqualTo(given.build());
        }
        try (Store other = root.newAccount();
                store) {
            assertRefused(
                    403,
                    "AccessDenied",
                    () -> other.s3()
                            .getBucketInventoryConfiguration(
                                    get -> get.bucket(bucket).id(ID)));
        }
    }
}

package io.coffer.it.inventory;

import static io.coffer.it.inventory.InventorySetup.ID;
import static io.coffer.it.inventory.InventorySetup.configure;
import static io.coffer.it.inventory.InventorySetup.daily;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.s3.model.InventoryConfiguration;

@ExtendWith(StoreExtension.class)
class DeleteBucketInventoryConfigurationIT {
    @Test
    void itDeletesOnlyTheInventoryThatItNames(Store store) {
        String bucket = store.newBucket();
        configure(store, bucket, daily(bucket).isEnabled(false));
        configure(store, bucket, daily(bucket).id("other").isEnabled(false));
        store.s3()
                .deleteBucketInventoryConfiguration(
                        delete -> delete.bucket(bucket).id(ID));
        assertRefused(
                404,
                "NoSuchConfiguration",
                () -> store.s3()
                        .deleteBucketInventoryConfiguration(
                                delete -> delete.bucket(bucket).id(ID)));
        assertThat(store.s3()
                        .listBucketInventoryConfigurations(list -> list.bucket(bucket))
                        .inventoryConfigurationList())
                .map(InventoryConfiguration::id)
                .containsExactly("other");
    }
}

package io.coffer.it.inventory;

import static io.coffer.it.inventory.InventorySetup.configure;
import static io.coffer.it.inventory.InventorySetup.daily;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.s3.model.InventoryConfiguration;

@ExtendWith(StoreExtension.class)
class ListBucketInventoryConfigurationsIT {
    @Test
    void allInventoriesThatABucketMayHaveAreOnOnePage(Store store) {
        String bucket = store.newBucket();
        List<String> ids = IntStream.range(0, 100).mapToObj("%02d"::formatted).toList();
        ids.reversed()
                .forEach(id -> configure(store, bucket, daily(bucket).id(id).isEnabled(false)));
        assertRefused(400, "TooManyConfigurations", () -> configure(store, bucket, daily(bucket)));
        var page = store.s3().listBucketInventoryConfigurations(list -> list.bucket(bucket));
        assertThat(page.inventoryConfigurationList())
                .map(InventoryConfiguration::id)
                .isEqualTo(ids);
        assertThat(page.isTruncated()).isFalse();
    }
}

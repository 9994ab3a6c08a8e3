package io.coffer.it.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(StoreExtension.class)
class GetBucketDefaultStorageClassIT {
    @Test
    void itIsStandardUntilItIsSet(Store store) {
        String bucket = store.newBucket();
        assertThat(PutBucketDefaultStorageClassIT.get(store, bucket)).isEqualTo("STANDARD");
        for (String name : List.of("INTELLIGENT_TIERING", "STANDARD")) {
            assertThat(PutBucketDefaultStorageClassIT.set(store, bucket, name).status())
                    .isEqualTo(200);
            assertThat(PutBucketDefaultStorageClassIT.get(store, bucket)).isEqualTo(name);
        }
    }
}

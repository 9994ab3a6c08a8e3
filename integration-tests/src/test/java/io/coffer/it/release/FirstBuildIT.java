package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The first {@code ./coffer server} of a checkout, which builds the program in a way of its own. */
@OwnStore
@Tag(Suite.RELEASE)
class FirstBuildIT {
    @Test
    void aFreshCheckoutShowsItsProgressAndServes(@TempDir Path checkout) throws Exception {
        Process copy = new ProcessBuilder(
                        "sh",
                        "-c",
                        "tar -c --exclude=target --exclude=.git --exclude=./data . | tar -xC \"$0\"",
                        checkout.toString())
                .directory(Checkout.directory().toFile())
                .start();
        assertThat(copy.waitFor()).isZero();

        try (StoreProcess process =
                        StoreProcess.start(checkout.resolve("coffer"), List.of(checkout.resolve("data")), Map.of());
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            store.s3().createBucket(create -> create.bucket("first"));
            store.s3().putObject(put -> put.bucket("first").key("key"), RequestBody.fromString("content"));

            assertThat(store.s3()
                            .getObjectAsBytes(get -> get.bucket("first").key("key"))
                            .asUtf8String())
                    .isEqualTo("content");
            assertThat(process.output()).contains("coffer: compiling gateway [");
            assertThat(checkout.resolve("gateway/target/classes"))
                    .as("classes that a later build would take for checked")
                    .doesNotExist();
        }
    }
}

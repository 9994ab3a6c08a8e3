package io.coffer.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.s3.model.CannedAccessControlList;
import com.amazonaws.services.s3.model.GroupGrantee;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cloudian's overview of S3 and HyperStore, with the features that it lists for the product. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class HyperStoreIT {
    @TempDir
    static Path directory;

    @AutoClose
    static GuideStore store;

    @BeforeAll
    static void start() throws Exception {
        store = new GuideStore("hyperstore", directory, 8);
    }

    @Test
    void boto3AndTheAwsCommandWalkThroughTheOverviewAndTheFeatures() throws Exception {
        assertThat(store.walk("hyperstore", "features")).isEmpty();
    }

    @Test
    void sdkV1MakesTheCommonCalls() throws Exception {
        try (SdkV1Calls calls =
                new SdkV1Calls(store.sdkV1("s3-us-east-1", "us-east-1").build(), "first")) {
            calls.bucket("US");
            calls.objects();
            calls.multipart();
            assertThat(calls.s3().getObjectAsString("first", "kept")).isEqualTo("kept");
            calls.s3().setObjectAcl("first", "kept", CannedAccessControlList.PublicRead);
            assertThat(calls.s3().getObjectAcl("first", "kept").getGrantsAsList())
                    .anyMatch(grant -> grant.getGrantee() == GroupGrantee.AllUsers);
        }
    }

    @Test
    void sdkV2MakesTheCommonCalls() {
        try (SdkV2Calls calls =
                new SdkV2Calls(store.sdkV2("s3-us-east-1", "us-east-1").build(), "second")) {
            calls.bucket("us-east-1");
            calls.objects();
            calls.multipart();
            assertThat(calls.read("kept")).isEqualTo("kept");
        }
    }
}

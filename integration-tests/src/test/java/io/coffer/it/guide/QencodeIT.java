package io.coffer.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.s3.model.CannedAccessControlList;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Qencode's guide: private buckets over HTTPS only, stricter names, no checksum headers, and a CDN for direct links. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class QencodeIT {
    @TempDir
    static Path directory;

    @AutoClose
    static GuideStore store;

    @BeforeAll
    static void start() throws Exception {
        store = new GuideStore("qencode", directory);
    }

    @Test
    void boto3AndTheAwsCommandWalkThroughTheGuide() throws Exception {
        assertThat(store.walk("qencode")).isEmpty();
    }

    /** The guide names the endpoint and nothing else, so the SDK puts the bucket into the host name, and guesses a region from that name. */
    @Test
    void sdkV1MakesTheListedCalls() throws Exception {
        try (SdkV1Calls calls =
                new SdkV1Calls(store.sdkV1("us-west.s3", "us-west").build(), "bucket-29172h42")) {
            calls.bucket("us-west");
            calls.objects();
            calls.multipart();
            calls.objectAcl();
            calls.corsAndEncryption();
            calls.locks();
            assertThat(calls.s3().getObjectAsString("bucket-29172h42", "kept")).isEqualTo("kept");
            SdkV1Calls.refused(
                    403, () -> calls.s3().setBucketAcl("bucket-29172h42", CannedAccessControlList.PublicRead));
        }
    }

    @Test
    void sdkV2MakesTheListedCallsOnceItLeavesChecksumsOut() {
        S3Client s3 = store.sdkV2("eu-central.s3", "eu-central")
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .build();
        try (SdkV2Calls calls = new SdkV2Calls(s3, "media-bucket")) {
            calls.bucket("eu-central");
            calls.objects();
            calls.multipart();
            calls.objectAcl();
            calls.corsAndEncryption();
            calls.locks();
            assertThat(calls.read("kept")).isEqualTo("kept");
        }
    }

    @Test
    void sdkV2WithItsDefaultsIsRefusedForItsChecksums() {
        try (SdkV2Calls calls =
                new SdkV2Calls(store.sdkV2("us-west.s3", "us-west").build(), "defaults")) {
            SdkV2Calls.refused(
                    400,
                    () -> calls.s3().putObject(put -> put.bucket("defaults").key("k"), RequestBody.fromString("k")));
        }
    }
}

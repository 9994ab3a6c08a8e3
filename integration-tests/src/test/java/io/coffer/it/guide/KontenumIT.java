package io.coffer.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.s3.AmazonS3ClientBuilder;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kontenum's guide: both signature versions, both styles of host names, and no reading through S3. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class KontenumIT {
    @TempDir
    static Path directory;

    @AutoClose
    static GuideStore store;

    @BeforeAll
    static void start() throws Exception {
        store = new GuideStore("kontenum", directory);
    }

    @Test
    void boto3AndTheAwsCommandWalkThroughTheGuide() throws Exception {
        assertThat(store.walk("kontenum")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"S3SignerType, true", "S3SignerType, false", "AWSS3V4SignerType, true", "AWSS3V4SignerType, false"})
    void sdkV1WritesWithEitherSignatureAndStyleAndCannotRead(String signer, boolean pathStyle) throws Exception {
        AmazonS3ClientBuilder builder = store.sdkV1("s3", "us-east-1").withPathStyleAccessEnabled(pathStyle);
        builder.setClientConfiguration(builder.getClientConfiguration().withSignerOverride(signer));
        String bucket = (signer + "-" + pathStyle).toLowerCase(Locale.ROOT);
        try (SdkV1Calls calls = new SdkV1Calls(builder.build(), bucket)) {
            calls.bucket("US");
            calls.objects();
            calls.multipart();
            SdkV1Calls.refused(403, () -> calls.s3().getObjectAsString(bucket, "kept"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sdkV2WritesInEitherStyleAndCannotRead(boolean pathStyle) {
        try (SdkV2Calls calls = new SdkV2Calls(
                store.sdkV2("s3", "us-east-1").forcePathStyle(pathStyle).build(), "second-" + pathStyle)) {
            calls.bucket("us-east-1");
            calls.objects();
            calls.multipart();
            SdkV2Calls.refused(403, () -> calls.read("kept"));
        }
    }
}

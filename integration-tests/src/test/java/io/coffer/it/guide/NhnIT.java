package io.coffer.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import com.amazonaws.services.s3.AmazonS3;
import com.amazonaws.services.s3.model.GetObjectRequest;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** NHN Cloud's guide: keys from Keystone, a host for each region, and answers in the shape of OpenStack Swift. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class NhnIT {
    @TempDir
    static Path directory;

    @AutoClose
    static GuideStore store;

    @BeforeAll
    static void start() throws Exception {
        store = new GuideStore("nhn", directory);
    }

    @Test
    void boto3AndTheAwsCommandWalkThroughTheGuide() throws Exception {
        assertThat(store.walk("nhn")).isEmpty();
    }

    private static AmazonS3 asTheGuideBuildsIt(String host, String region) throws Exception {
        return store.sdkV1(host, region)
                .enablePathStyleAccess()
                .disableChunkedEncoding()
                .build();
    }

    @Test
    @SuppressWarnings("deprecation") // The chapter uses listBuckets without pages.
    void theJavaChapterRuns() throws Exception {
        try (SdkV1Calls calls = new SdkV1Calls(asTheGuideBuildsIt("api-storage", "KR1"), "chapter")) {
            AmazonS3 s3 = calls.s3();
            assertThat(s3.listBuckets())
                    .anyMatch(listed -> listed.getName().equals("chapter") && listed.getCreationDate() != null);
            Path file = Files.writeString(directory.resolve("photo.jpg"), "photo");
            String etag = s3.putObject("chapter", "photo.jpg", file.toFile()).getETag();
            assertThat(s3.listObjectsV2("chapter").getObjectSummaries())
                    .singleElement()
                    .matches(listed -> listed.getETag().equals(etag) && listed.getLastModified() != null);
            Path back = directory.resolve("back.jpg");
            assertThat(s3.getObject(new GetObjectRequest("chapter", "photo.jpg"), back.toFile())
                            .getETag())
                    .isEqualTo(etag);
            assertThat(back).hasContent("photo");
            s3.deleteObject("chapter", "photo.jpg");
            s3.deleteBucket("chapter");
            assertThat(s3.listBuckets()).noneMatch(listed -> listed.getName().equals("chapter"));
        }
    }

    @Test
    void sdkV1MakesTheListedCallsInAnotherRegion() throws Exception {
        try (SdkV1Calls calls = new SdkV1Calls(asTheGuideBuildsIt("kr2-api-storage", "KR2"), "first")) {
            calls.bucket("KR2");
            calls.objects();
            calls.multipart();
        }
    }

    @Test
    void sdkV2MakesTheListedCalls() {
        try (SdkV2Calls calls = new SdkV2Calls(
                store.sdkV2("jp1-api-storage", "JP1").forcePathStyle(true).build(), "second")) {
            calls.bucket("JP1");
            calls.objects();
            calls.multipart();
            assertThat(calls.read("kept")).isEqualTo("kept");
        }
    }
}

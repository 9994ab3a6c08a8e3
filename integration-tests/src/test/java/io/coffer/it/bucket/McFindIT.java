package io.coffer.it.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.identity.Minio;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The real {@code mc} filters listings with metadata itself, and needs no index. */
@Tag(Suite.COUNTERPARTS)
@ExtendWith(StoreExtension.class)
class McFindIT {
    @Test
    void mcFindsObjectsByTagsAndMetadata(Store store, @TempDir Path directory) throws Exception {
        String bucket = SearchObjectsIT.filled(store);
        store.s3()
                .putObject(
                        put -> put.bucket(bucket)
                                .key("other")
                                .contentType("text/csv")
                                .tagging("place=New%20York")
                                .metadata(Map.of("last-editor", "bob")),
                        RequestBody.empty());
        Map<String, String> expected = Map.of(
                "--tags colour=blue", "open/dog.jpg",
                "--tags place=New.York", "other",
                "--tags colour=^red$ --metadata author=ann --name *.txt", "secret/plan.txt",
                "--metadata last-editor=bob", "other",
                "--metadata content-type=csv", "other",
                "--versions --tags colour=blue", "open/dog.jpg");

        for (Map.Entry<String, String> search : expected.entrySet()) {
            assertThat(Minio.mc(directory, Map.of("coffer", store), "find coffer/" + bucket + " " + search.getKey())
                            .lines())
                    .as(search.getKey())
                    .singleElement()
                    .asString()
                    .startsWith("coffer/" + bucket + "/" + search.getValue());
        }
    }
}

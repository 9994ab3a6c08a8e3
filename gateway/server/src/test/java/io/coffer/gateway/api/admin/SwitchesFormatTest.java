package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.DocumentKind;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The named values and the document of docs/internals/formats/switches.md. */
final class SwitchesFormatTest extends TenantsFixture {
    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private String stored(String name) {
        return text(group.document(name).orElseThrow().value());
    }

    @Test
    void anOperatorsPublicAccessBlockIsStoredTwiceAsADocumentOfS3() {
        String account = idOf("lab").value();
        List<String> names = List.of("account-operator-block/" + account, "account-public-access-block/" + account);
        call("PUT accounts/lab/public-access-block {'blockPublicPolicy':true}");
        // Neither Amazon's spelling nor a missing body may clear it.
        assertThat(send("PUT accounts/lab/public-access-block {'BlockPublicPolicy':true}")
                        .status())
                .isEqualTo(400);
        assertThat(send("PUT accounts/lab/public-access-block").status()).isEqualTo(400);
        assertThat(names.stream().map(this::stored))
                .containsOnly("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                        + "<PublicAccessBlockConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
                        + "<BlockPublicAcls>false</BlockPublicAcls><IgnorePublicAcls>false</IgnorePublicAcls>"
                        + "<BlockPublicPolicy>true</BlockPublicPolicy><RestrictPublicBuckets>false</RestrictPublicBuckets>"
                        + "</PublicAccessBlockConfiguration>");
        call("DELETE accounts/lab/public-access-block");
        assertThat(names.stream().map(this::stored)).containsOnly("");
    }

    @Test
    void layersAndProfilesAreLinesUnderTheseNames() {
        group.given().bucket("lab-data", idOf("lab"));
        group.given().bucket("guarded", idOf("office"));
        call("PUT profiles/ours {'switches':{'checksums':'ignore'}}");
        call("PUT profiles/ours {'switches':{'checksums':'reject'}}");
        call("PUT profiles/other {}");
        call("PUT profile {'profile':'hyperstore@1','switches':{'regions':'a,b','access-mode':'cdn-origin'}}");
        call("PUT tenants/campus/profile {'profile':'ours'}");
        call("PUT accounts/lab/profile {'switches':{'features.append':'off','ownership':'ObjectWriter'}}");
        call("PUT buckets/lab-data/profile {'switches':{'naming.key':'strict'}}");
        call("DELETE profiles/ours");

        assertThat(stored("profiles")).isEqualTo("other 1\nours 2 retired\n");
        assertThat(stored("profile/ours/1")).isEqualTo("s3.checksums=ignore\n");
        assertThat(stored("profile/ours/2")).isEqualTo("s3.checksums=reject\n");
        assertThat(stored("cluster-switches"))
                .isEqualTo("s3.profile=hyperstore@1\ns3.access-mode=cdn-origin\ns3.regions=a, b\n");
        assertThat(stored("tenant-switches/campus/1700000000000")).isEqualTo("s3.profile=ours\n");
        assertThat(stored("account-switches/" + idOf("lab").value())).isEqualTo("features.append=false\n");
        assertThat(stored("account-object-ownership/" + idOf("lab").value())).isEqualTo("ObjectWriter");
        for (String level : List.of("accounts/office", "buckets/guarded")) {
            call("PUT %s/profile {'profile':'aws','switches':{'transport':'https-only','naming.key':'strict'}}"
                    .formatted(level));
        }
        assertThat(List.of(
                        stored("account-guards/" + idOf("office").value()),
                        stored("bucket-guards/" + group.bucket("guarded").id().value())))
                .containsOnly("s3.profile=aws\ns3.transport=https-only\n");
        assertThat(text(group.ask(new BucketQuery.GetBucketDocument(
                                group.bucket("lab-data").id(), DocumentKind.SWITCHES))
                        .content()))
                .isEqualTo("naming.key=strict\n");
    }
}

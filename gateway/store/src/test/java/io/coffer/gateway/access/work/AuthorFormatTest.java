package io.coffer.gateway.access.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.core.xml.BucketLoggingStatus;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The bytes that {@code docs/internals/formats/authors.md} describes. */
class AuthorFormatTest {
    private static final String GOLDEN = """
            {"account":"000000000001","entity":"AROA1","arn":"a","session":"s","tags":{"k":"v"},"claims":{"jwt:sub":["x"]},"cloudRole":"member"}""";

    @Test
    void anAuthorHasTheseBytes() {
        Author author = new Author(
                "000000000001", "AROA1", "a", "s", Map.of("k", "v"), Map.of("jwt:sub", List.of("x")), "member");
        assertThat(Author.encode(author)).isEqualTo(GOLDEN);
        assertThat(Author.decode(GOLDEN)).isEqualTo(author);
        assertThat(Author.decode(Author.encode(null))).isNull();
    }

    @Test
    void theIssuerOfALinkHasTheseBytes() {
        Author author = Objects.requireNonNull(Author.decode(GOLDEN));
        Map.of(
                        new Issuer(
                                author, new Issuer.Key("AKIA1", Secret.of("abc").hash()), null, "c"),
                        "\"key\":{\"id\":\"AKIA1\",\"secretHash\":\"ba7816bf8f01cfea414140de\"},\"login\":null",
                        new Issuer(author, null, new Issuer.Login("000000000002", "AIDA1", 3), "c"),
                        "\"key\":null,\"login\":{\"account\":\"000000000002\",\"entity\":\"AIDA1\",\"epoch\":3}")
                .forEach((issuer, members) -> {
                    String golden = "{\"author\":" + GOLDEN + "," + members + ",\"cluster\":\"c\"}";
                    assertThat(issuer.encode()).isEqualTo(golden);
                    assertThat(Issuer.decode(golden)).isEqualTo(issuer);
                });
    }

    @Test
    void itIsTheNinthFieldOfADestination() {
        ReplicationDestination plain = new ReplicationDestination(
                new RemoteBucket("", "b"),
                ReplicationDestination.Kind.FOREIGN,
                new ReplicationDestination.Generation(0, false),
                "",
                List.of());
        ByteBuffer golden = ByteBuffer.wrap(HexFormat.of().parseHex("1201624a027b7d"));
        assertThat(plain.withAuthor("{}").encode()).isEqualTo(golden);
        assertThat(ReplicationDestination.decode(golden).author()).isEqualTo("{}");
    }

    @Test
    void itIsTheLastElementOfALoggingDocument() throws Exception {
        BucketLoggingStatus status =
                new BucketLoggingStatus("logs", "", List.of(), BucketLoggingStatus.KeyFormat.UNSAID);
        BucketLoggingStatus.Stored stored =
                new BucketLoggingStatus.Stored(status, "logs", new BucketId(7), "ab", false, "{}");
        assertThat(StandardCharsets.UTF_8.decode(stored.toXml()).toString())
                .endsWith("</ByInvitation><Author>{}</Author></BucketLoggingStatus>");
        assertThat(BucketLoggingStatus.Stored.parse(stored.toXml())).isEqualTo(stored);
    }
}

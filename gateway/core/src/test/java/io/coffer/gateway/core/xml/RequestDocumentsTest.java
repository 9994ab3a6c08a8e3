package io.coffer.gateway.core.xml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.TagSet;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Suite.FEATURES)
@Tag(Suite.QUICK)
class RequestDocumentsTest {
    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertError(RequestError error, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(error));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"",
                " xmlns='http://s3.amazonaws.com/doc/2006-03-01' other=\"attribute\""
            })
    void readsDeletesWithAndWithoutNamespace(String namespace) throws RequestException {
        DeleteRequest delete = DeleteRequest.parse(bytes("<?xml version=\"1.0\"?><!-- c --><Delete" + namespace
                + "><Quiet>true</Quiet>\n <Object><Key>a&amp;b &lt;</Key><VersionId>null</VersionId></Object>"
                + "<Object><Key> </Key><ETag>\"x\"</ETag><Size>3</Size></Object></Delete>"));
        assertThat(delete.quiet()).isTrue();
        assertThat(delete.objects())
                .containsExactly(
                        new DeleteRequest.Item("a&b <", "null", null, null, null),
                        new DeleteRequest.Item(" ", null, "\"x\"", null, "3"));
    }

    @Test
    void takesAtMostAThousandDeletes() throws RequestException {
        String one = "<Object><Key>k</Key></Object>";
        assertThat(DeleteRequest.parse(bytes("<Delete>" + one.repeat(1000) + "</Delete>"))
                        .objects())
                .hasSize(1000);
        assertError(
                RequestError.MALFORMED_XML,
                () -> DeleteRequest.parse(bytes("<Delete>" + one.repeat(1001) + "</Delete>")));
        assertError(
                RequestError.MALFORMED_XML, () -> DeleteRequest.parse(bytes("<Delete><Quiet>true</Quiet></Delete>")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<",
                "no xml",
                "<Delete>",
                "<Delete><Object><Key>k</Key></Object></Delete><More/>",
                "<Other><Object><Key>k</Key></Object></Other>",
                "<Delete><Object></Object></Delete>",
                "<Delete><Object><Key>k</Key><Key>l</Key></Object></Delete>",
                "<Delete><Object><Key><b/></Key></Object></Delete>",
                "<Delete><Object><Key>k</Key></Object><Unknown/></Delete>",
                "<Delete><Object><Key>k</Key></Object>text</Delete>",
                "<Delete><Quiet>perhaps</Quiet><Object><Key>k</Key></Object></Delete>",
                "<Delete xmlns=\"http://example.com/\"><Object><Key>k</Key></Object></Delete>",
                "<!DOCTYPE Delete [<!ENTITY e \"x\">]><Delete><Object><Key>&e;</Key></Object></Delete>",
                "<!DOCTYPE Delete SYSTEM \"file:///etc/passwd\"><Delete><Object><Key>k</Key></Object></Delete>",
                "<Delete><Object><Key>&undefined;</Key></Object></Delete>",
                "<Delete><Object><Key>\u0001</Key></Object></Delete>",
                "<Delete><Object><Key>&#x1;</Key></Object></Delete>",
            })
    void refusesWhatIsNotTheDocument(String document) {
        assertError(RequestError.MALFORMED_XML, () -> DeleteRequest.parse(bytes(document)));
    }

    @Test
    void boundsDepthAndElements() {
        assertError(
                RequestError.MALFORMED_XML,
                () -> DeleteRequest.parse(bytes("<a>".repeat(100_000) + "</a>".repeat(100_000))));
        assertError(
                RequestError.MALFORMED_XML,
                () -> DeleteRequest.parse(bytes("<Delete>" + "<a/>".repeat(200_000) + "</Delete>")));
    }

    @Test
    void survivesMutatedDocuments() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        byte[] valid =
                ("<?xml version=\"1.0\" encoding=\"UTF-8\"?><Delete xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">"
                                + "<Quiet>true</Quiet><Object><Key>a&amp;&#x41;</Key><VersionId>null</VersionId></Object></Delete>")
                        .getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < 20_000; i++) {
            byte[] mutated = valid.clone();
            for (int flips = random.nextInt(1, 5); flips > 0; flips--) {
                mutated[random.nextInt(mutated.length)] = (byte) random.nextInt();
            }
            try {
                DeleteRequest.parse(ByteBuffer.wrap(mutated, 0, random.nextInt(mutated.length + 1)));
            } catch (RequestException e) {
                assertThat(e.error()).as("seed %d", seed).isEqualTo(RequestError.MALFORMED_XML);
            }
        }
    }

    @Test
    void readsPartsToComplete() throws RequestException {
        CompleteRequest complete = CompleteRequest.parse(
                bytes("<CompleteMultipartUpload><Part><PartNumber> 2 </PartNumber><ETag>&quot;abc&quot;</ETag>"
                        + "<ChecksumCRC32C>AAAAAA==</ChecksumCRC32C></Part><Part><ETag>def</ETag><PartNumber>3</PartNumber></Part>"
                        + "</CompleteMultipartUpload>"));
        assertThat(complete.parts())
                .containsExactly(
                        new CompleteRequest.Part(2, "abc", Map.of(ChecksumAlgorithm.CRC32C, "AAAAAA==")),
                        new CompleteRequest.Part(3, "def", Map.of()));
    }

    @Test
    void refusesPartsThatCannotBe() {
        String around = "<CompleteMultipartUpload>%s</CompleteMultipartUpload>";
        assertError(RequestError.INVALID_REQUEST, () -> CompleteRequest.parse(bytes(around.formatted(""))));
        assertError(
                RequestError.INVALID_ARGUMENT,
                () -> CompleteRequest.parse(
                        bytes(around.formatted("<Part><PartNumber>0</PartNumber><ETag>e</ETag></Part>"))));
        assertError(
                RequestError.MALFORMED_XML,
                () -> CompleteRequest.parse(
                        bytes(around.formatted("<Part><PartNumber>x</PartNumber><ETag>e</ETag></Part>"))));
        assertError(
                RequestError.MALFORMED_XML,
                () -> CompleteRequest.parse(bytes(around.formatted("<Part><PartNumber>1</PartNumber></Part>"))));
        assertError(
                RequestError.MALFORMED_XML,
                () -> CompleteRequest.parse(bytes(around.formatted(
                        "<Part><PartNumber>1</PartNumber><ETag>e</ETag><ChecksumADLER32>x</ChecksumADLER32></Part>"))));
    }

    @Test
    void readsWhereABucketIsToBe() throws RequestException {
        String around = "<CreateBucketConfiguration>%s</CreateBucketConfiguration>";
        assertThat(CreateBucketConfiguration.parse(bytes("")).locationConstraint())
                .isNull();
        assertThat(CreateBucketConfiguration.parse(bytes(around.formatted(""))).locationConstraint())
                .isNull();
        assertThat(CreateBucketConfiguration.parse(
                                bytes(around.formatted("<LocationConstraint>eu-west-1</LocationConstraint>")))
                        .locationConstraint())
                .isEqualTo("eu-west-1");
        assertError(
                RequestError.NOT_IMPLEMENTED,
                () -> CreateBucketConfiguration.parse(bytes(around.formatted("<Location/>"))));
    }

    @Test
    void readsTagsOfANewBucket() throws RequestException {
        String around = "<CreateBucketConfiguration><Tags>%s</Tags></CreateBucketConfiguration>";
        String tag = "<Tag><Key>k</Key><Value>v</Value></Tag>";
        assertThat(CreateBucketConfiguration.parse(bytes(around.formatted(""))).tags())
                .isEqualTo(TagSet.EMPTY);
        assertThat(CreateBucketConfiguration.parse(bytes(around.formatted(tag)))
                        .tags()
                        .tags())
                .isEqualTo(Map.of("k", "v"));
        assertError(
                RequestError.INVALID_TAG, () -> CreateBucketConfiguration.parse(bytes(around.formatted(tag + tag))));
        assertError(
                RequestError.MALFORMED_XML,
                () -> CreateBucketConfiguration.parse(bytes(around.formatted("<Tag><Key>k</Key></Tag>"))));
        assertError(
                RequestError.BAD_REQUEST,
                () -> CreateBucketConfiguration.parse(bytes(around.formatted(tag.repeat(51)))));
    }

    private static final String RULES =
            "<CORSRule><AllowedOrigin>%s</AllowedOrigin><AllowedMethod>GET</AllowedMethod></CORSRule>";

    @Test
    void rootsAreTakenByTheNamesOfOlderSdks() throws RequestException {
        String part = "<Part><ETag>e</ETag><PartNumber>1</PartNumber></Part>";
        assertThat(CompleteRequest.parse(bytes("<CompletedMultipartUpload>" + part + "</CompletedMultipartUpload>"))
                        .parts())
                .hasSize(1);
        assertError(
                RequestError.MALFORMED_XML,
                () -> CompleteRequest.parse(bytes("<MultipartUpload>" + part + "</MultipartUpload>")));
        assertThat(RetentionXml.parseHold(bytes("<ObjectLockLegalHold><Status>ON</Status></ObjectLockLegalHold>"))
                        .hold())
                .isTrue();
        assertError(RequestError.MALFORMED_XML, () -> RetentionXml.parseHold(bytes("<ObjectLockRetention/>")));
    }

    @Test
    void tagsWithoutASetAndOriginsWithoutANameAreTaken() throws RequestException {
        assertThat(Tagging.parse(bytes("<Tagging/>"), TagSet.Kind.OBJECT).tags())
                .isEqualTo(TagSet.EMPTY);
        CorsConfiguration cors =
                CorsConfiguration.parse(bytes("<CORSConfiguration>" + RULES.formatted("") + "</CORSConfiguration>"));
        assertThat(cors.rules().getFirst().allowedOrigins()).containsExactly("");
        assertThat(cors.rules().getFirst().allows("http://a", "GET")).isFalse();
        assertThat(CorsConfiguration.parse(cors.toXml())).isEqualTo(cors);
    }

    @Test
    void anEmptyOriginIsStoredAsAnInvisibleCharacter() throws RequestException {
        CorsConfiguration cors =
                CorsConfiguration.parse(bytes("<CORSConfiguration>" + RULES.formatted("") + "</CORSConfiguration>"));
        ByteBuffer stored = cors.toStoredXml();
        assertThat(StandardCharsets.UTF_8.decode(stored.duplicate()).toString())
                .contains("<AllowedOrigin>\u200b</AllowedOrigin>");
        assertThat(CorsConfiguration.parse(stored)).isEqualTo(cors);
    }

    @Test
    void aHeaderThatNoneCanHaveIsntExposed() {
        String rule = RULES.formatted("").replace("</CORSRule>", "<ExposeHeader>%s</ExposeHeader></CORSRule>");
        assertError(
                RequestError.INVALID_REQUEST,
                () -> CorsConfiguration.parse(
                        bytes("<CORSConfiguration>" + rule.formatted("x-a x-b") + "</CORSConfiguration>")));
        assertError(
                RequestError.MALFORMED_XML,
                () -> CorsConfiguration.parse(
                        bytes("<CORSConfiguration>" + rule.formatted("") + "</CORSConfiguration>")));
    }

    @Test
    void theEncodingsAndLineEndsOfEditorsAreUnderstood() throws RequestException {
        String document = "<?xml version=\"1.0\" encoding=\"%s\"?>\r\n<Tagging>  <TagSet>\t<Tag><Key>größe</Key>"
                + "<Value>1</Value></Tag></TagSet></Tagging>\r\n";
        Map<String, String> tags = Map.of("größe", "1");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            for (String before : List.of("\ufeff", "\ufeff\r\n")) {
                ByteBuffer saved = charset.encode(before + document.formatted(charset.name()));
                assertThat(Tagging.parse(saved, TagSet.Kind.OBJECT).tags().tags())
                        .isEqualTo(tags);
            }
        }
        ByteBuffer latin = StandardCharsets.ISO_8859_1.encode(document.formatted("ISO-8859-1"));
        assertThat(Tagging.parse(latin, TagSet.Kind.OBJECT).tags().tags()).isEqualTo(tags);
        assertThat(RetentionXml.parseHold(bytes("<LegalHold><Status> ON\r\n</Status></LegalHold>"))
                        .hold())
                .isTrue();
    }

    @Test
    void whatIsNotWellFormedIsNamedWithItsPlace() {
        assertThatThrownBy(() -> Tagging.parse(bytes("<Tagging>\u00a0<TagSet/></Tagging>"), TagSet.Kind.OBJECT))
                .hasMessageEndingWith(": Tagging has text between its elements, beginning with U+00A0");
        assertThatThrownBy(() -> Tagging.parse(StandardCharsets.UTF_16LE.encode("<Tagging/>"), TagSet.Kind.OBJECT))
                .hasMessageContaining("UTF-16 without a byte-order mark");
        assertThatThrownBy(() -> Tagging.parse(
                        bytes(
                                "\r\n<?xml version=\"1.0\"?>\r\n<Tagging xmlns=\u201chttp://s3.amazonaws.com/doc/2006-03-01/\u201d/>"),
                        TagSet.Kind.OBJECT))
                .hasMessage(RequestError.MALFORMED_XML.message()
                        + ": line 3, column 16 has U+201C LEFT DOUBLE QUOTATION MARK");
        assertThatThrownBy(() -> Tagging.parse(bytes("<Tagging\u00a0a=\"b\"/>"), TagSet.Kind.OBJECT))
                .hasMessageEndingWith(": line 1, column 9 has U+00A0 NO-BREAK SPACE");
        assertThatThrownBy(() -> Tagging.parse(bytes("<Tagging>\n<TagSet>\n</Tagging>"), TagSet.Kind.OBJECT))
                .hasMessageContaining(": line 3, column ");
    }
}

package io.coffer.gateway.feature.delivery.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.access.work.Issuers;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.http.Headers;
import java.net.InetAddress;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The stored book of links, and the tokens that applications sign by the documented recipe. */
final class LinkFormatTest {
    private static final String SECRET = "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff";
    private static final String BOOK = "01" + "00000001" + "00016b" + "000173" + "0000000000000001" + "00016d" + "01"
            + "00000001" + "00016c" + "000174" + "0002612f" + "01" + "0000000000000002" + "00033a3a31" + "00" + "01"
            + "000168" + "0000000000000003" + "00016e";

    @Test
    void aBookHasTheseBytes() throws Exception {
        LinkBook book = LinkBook.EMPTY
                .with(new SigningKey("k", "s", 1, "m", true))
                .with(new ListedLink("l", "t", new Pass("a/", true, 2, "::1", false, true), "h", 3, "n"));

        assertThat(HexFormat.of().formatHex(book.encode())).isEqualTo(BOOK);
        assertThat(LinkBook.decode(HexFormat.of().parseHex(BOOK))).isEqualTo(book);
    }

    @Test
    void aBookWithAListingHasTheseBytes() throws Exception {
        String bytes = "02" + "00000000" + "00000001" + "00016c" + "000174" + "0002612f" + "01" + "0000000000000002"
                + "0000" + "00" + "00" + "01" + "000168" + "0000000000000003" + "00016e";
        LinkBook book = LinkBook.EMPTY.with(
                new ListedLink("l", "t", new Pass("a/", true, 2, "", false, false, true), "h", 3, "n"));

        assertThat(HexFormat.of().formatHex(book.encode())).isEqualTo(bytes);
        assertThat(LinkBook.decode(HexFormat.of().parseHex(bytes))).isEqualTo(book);
    }

    @Test
    void theTestVectorsOfTheManualOpenTheirPaths() throws Exception {
        LinkBook book = LinkBook.EMPTY.with(new SigningKey("0123abcd", SECRET, 0, "", true));
        LinkCheck.Visitor visitor = new LinkCheck.Visitor(InetAddress.getLoopbackAddress(), Headers.EMPTY, false, 0);

        assertThat(new LinkCheck()
                        .admit(
                                book,
                                "k0123abcd-e1900000000-40727d38bbf73df323002a4ced9ef2cc",
                                "films/größe 1.mp4",
                                visitor))
                .isNotNull();
        assertThat(new LinkCheck()
                        .admit(
                                book,
                                "k0123abcd-e1900000000-d2-20839b8138d23c3d4f8fa6e4c712d09c",
                                "films/hls/0.ts",
                                visitor))
                .isEqualTo(new LinkCheck.Admitted(
                        new Pass("films/hls/", true, 1_900_000_000_000L, "", false, true), new Issuers.Stored("", 0)));
    }

    @Test
    void logsGetNoSecretOfAToken() {
        String secret = "5".repeat(32);

        assertThat(Redaction.links(
                        "/%7Elink/l0123456789abcdef-" + secret + "/a?x&link=k0123abcd-e1-d0-a::1_64-" + secret + "&y"))
                .isEqualTo("/%7Elink/l0123456789abcdef-REDACTED/a?x&link=k0123abcd-e1-d0-a::1_64-REDACTED&y");
    }
}

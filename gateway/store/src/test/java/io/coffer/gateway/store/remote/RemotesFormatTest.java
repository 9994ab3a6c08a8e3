package io.coffer.gateway.store.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RemotesFormatTest {
    private static final String STORED = """
            [{"name":"dr","endpoint":"https://s3.example.com","region":"eu-1","virtualHosts":false,"ca":"",\
            "accounts":["*"],"bytesPerSecond":1048576,"accessKey":"KEY","sealed":"AQID"}]""";
    private static final List<Remote> REMOTES = List.of(
            new Remote("dr", "https://s3.example.com", "eu-1", false, "", List.of("*"), 1 << 20, "KEY", "AQID"));

    @Test
    void claimsKeepTheirStoredFormAndTheirPage() {
        String stored = """
                [{"remote":"dr","endpoint":"https://s3.example.com","bucket":"Copy","accounts":["000000000002"]}]""";
        List<RemoteClaim> claims =
                List.of(new RemoteClaim("dr", "https://s3.example.com", "Copy", List.of("000000000002")));
        assertThat(StandardCharsets.UTF_8.decode(RemoteClaims.encode(claims)).toString())
                .isEqualTo(stored);
        assertThat(RemoteClaims.decode(StandardCharsets.UTF_8.encode(stored))).isEqualTo(claims);
        assertThat(RemoteClaims.pageOf("Copy")).isEqualTo(53);
    }

    @Test
    void theAllowanceOfUnencryptedCopiesIsAFurtherMember() {
        String stored = STORED.replace("}", ",\"allowUnencrypted\":true}");
        List<Remote> remotes = Remotes.decode(StandardCharsets.UTF_8.encode(stored));

        assertThat(remotes.getFirst().allowUnencrypted()).isTrue();
        assertThat(StandardCharsets.UTF_8.decode(Remotes.encode(remotes)).toString())
                .isEqualTo(stored);
    }

    @Test
    void remotesKeepTheirStoredForm() {
        assertThat(StandardCharsets.UTF_8.decode(Remotes.encode(REMOTES)).toString())
                .isEqualTo(STORED);
        assertThat(Remotes.decode(StandardCharsets.UTF_8.encode(STORED))).isEqualTo(REMOTES);
    }
}

package io.coffer.gateway.access.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The keys and the fingerprint are from ssh-keygen. */
class SshKeysTest {
    private static final String BLOB = "AAAAC3NzaC1lZDI1NTE5AAAAIP2z7Xetty+CSSwqojVxqXcA2LVyhStM8rmObDE4AtQ1";
    private static final String LINE = "ssh-ed25519 " + BLOB + " ann@desk";
    private static final String RSA_PEM = """
-----BEGIN PUBLIC KEY-----
MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAnagOZ3/DfkFiG37NcHM+
DLh61tDe71zarGUHpygNu2oHJYC13gGAmGktC9us0q9zloPezoVUYNwQoakrvVsi
WeN/l+7CvPG0TG/pjTbWhk04M1qChWnvFmW+TwbYkF/7ce+RWVZfv0QknBjvlIkY
LN8z64HDHWn5MiZwDRLDR4ytAWk7MpnWyyaEtynegZOueST8U62Yl6vAUZHCfHDQ
w+w36+PZprQdyE/VthGSjTiUy3cKJVsl8X4Wp1DbAmzKf86sqKVaPc2ImFZ0sfKU
iOEuvcHsJApBFwYVuQHBX6qlBbMFbYhV1mZfX055xbBG5v+FGiHHeoMtKbMSdAPo
RwIDAQAB
-----END PUBLIC KEY-----
""";
    private static final String SHORT_RSA =
            "ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQC3BaezgkS6ni79B9EPZU5V+WG0Lka6ut8+4dudxHToSYffows6fGY7zdAdDHcH2F02ePuosj/dMexmHQ7q2RJf1i1WICgL2uljx+YmrhHpC3//lxdW89mrm2VeEG45+UY/UYv1M6pPyamajPZ63soysMYpxjxT6aAFlp/WgH19Pw==";

    private final User user =
            new User(new EntityInfo("AIDA1", new AccountId("000000000002"), "ann", "/", "", Map.of(), 1, 1, 0));

    @Test
    void aKeyIsReadAsPeopleSaveIt() throws RequestException {
        String ofPutty = "---- BEGIN SSH2 PUBLIC KEY ----\r\nComment: \"a long \\\r\ncomment\"\r\n"
                + BLOB.substring(0, 40) + "\r\n" + BLOB.substring(40) + "\r\n---- END SSH2 PUBLIC KEY ----\r\n";
        for (String saved : List.of(LINE, "\uFEFF " + LINE + "\r\n", "ssh-ed25519\t" + BLOB, ofPutty)) {
            SshKey key = SshKeys.parse(saved, 0);
            assertThat(key.key()).isEqualTo("ssh-ed25519 " + BLOB);
            assertThat(SshKeys.fingerprint(key.key())).isEqualTo("SHA256:QApy4kFVMUxwAvmCE7WhcTl0ex/YbmlnwU/CTD2G1PE");
        }
        assertThat(SshKeys.parse(LINE, 0).comment()).isEqualTo("ann@desk");
        assertThat(SshKeys.fingerprint(SshKeys.parse(RSA_PEM, 0).key()))
                .isEqualTo("SHA256:AiGTXf9knRMV2j881NxN5ri+KVTudABPju80AfdF+BA");
    }

    @Test
    void aRefusalNamesItsCause() {
        Map.of(
                        "-----BEGIN OPENSSH PRIVATE KEY-----",
                        "private key",
                        "from=\"10.0.0.1\" " + LINE,
                        "without options",
                        LINE + "\n" + LINE,
                        "not one SSH public key",
                        "ssh-ed25519 " + BLOB.substring(0, 40),
                        "not one SSH public key",
                        SHORT_RSA,
                        "2048")
                .forEach((text, cause) -> assertThatThrownBy(() -> SshKeys.parse(text, 0))
                        .isInstanceOf(RequestException.class)
                        .hasMessageContaining(cause));
    }

    @Test
    void aKeyIsAddedOnceAndCanBeDisabledOrRemoved() throws RequestException {
        SshKey key = SshKeys.parse(LINE, 0);
        User with = SshKeys.add(user, key);

        assertThatThrownBy(() -> SshKeys.add(with, key)).hasMessageContaining("already has");
        assertThat(SshKeys.setEnabled(with, key.id(), true)).isEqualTo(with);
        assertThat(SshKeys.setEnabled(with, key.id(), false))
                .isEqualTo(with.withSshKeys(List.of(key.withEnabled(false))));
        assertThat(SshKeys.remove(with, key.id())).isEqualTo(user);
    }
}

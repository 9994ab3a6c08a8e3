package io.coffer.gateway.api.sftp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.identity.SshKeys;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Clients pin the host keys, so their derivation is a format. */
class SftpFormatTest {
    @Test
    void theHostKeysFollowFromTheClusterKey() {
        assertThat(HostKeys.ofCluster(new Sealer(new byte[32], new SecureRandom())))
                .map(pair -> SshKeys.fingerprint(SshKeys.textOf(pair.getPublic())))
                .containsExactly(
                        "SHA256:0Sn4ppEQYAXvmcPuirnGETLG3F5yY12SeackMObM3GU",
                        "SHA256:XQ7gpchOc/nwTI9AdEVS+Q1kCeEs6oxTVNJoOThCe0k");
    }

    @Test
    void anSshKeyHasTheseBytesAndNeedsVersion6() {
        EntityInfo info = new EntityInfo("AIDA1", new AccountId("000000000002"), "ann", "/", "", Map.of(), 1, 1, 0);
        User user = new User(info).withSshKeys(List.of(new SshKey("i", "k", "c", true, 7)));

        assertThat(HexFormat.of().formatHex(user.toMessage().getUser().toByteArray()))
                .endsWith("b2270d0a016912016b1a016320012807");
        assertThat(Entity.fromMessage(user.toMessage())).isEqualTo(user);
        assertThat(InUseFrom.of(user.toMessage())).isEqualTo(6);
    }
}

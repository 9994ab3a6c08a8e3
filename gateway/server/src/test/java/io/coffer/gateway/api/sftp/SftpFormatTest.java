package io.coffer.gateway.api.sftp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.SshKey;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.identity.SshKeys;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.BucketLister;
import io.coffer.gateway.store.object.Replacements;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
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
    void theRecordOfAReplacementHasTheHeadersOfThePage() throws Exception {
        try (MemoryGateways store = new MemoryGateways()) {
            MemoryGateways.Client s3 = store.newAccount("team");
            s3.ok("PUT", "/box", "");
            s3.ok("PUT", "/box/file", "");
            Bucket bucket = store.metadata.bucket("box");
            BucketLister lister = new BucketLister(new MetadataService(
                    store.metadata, InstantSource.system(), ThreadLocalRandom::current, Duration.ofSeconds(10)));
            ObjectVersion version = ((Entry.Item<ObjectVersion>)
                            lister.objects(bucket, "", "", "", 1).entries().getFirst())
                    .value();
            Replacements replacements = store.gateway.sftp().objects().replacements();

            for (Replacements.Kind kind : Replacements.Kind.values()) {
                replacements.begin(bucket, version, kind, "ann", bucket.owner());
            }

            String rest = " 1804636200 d41d8cd98f00b204e9800998ecf8427e ann";
            assertThat(lister.uploads(bucket, "", "", "", null, 10).entries())
                    .map(entry -> ((Entry.Item<io.coffer.common.metadata.upload.Upload>) entry)
                            .value()
                            .attributes()
                            .headers())
                    .containsExactlyInAnyOrder(
                            Map.of("x-coffer-replica", "sftp truncated" + rest, "x-coffer-uncharged", ""),
                            Map.of("x-coffer-replica", "sftp overwritten" + rest, "x-coffer-uncharged", ""));
        }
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

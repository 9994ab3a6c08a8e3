package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.account.Account;
import io.coffer.metaserver.state.account.AccountRows;
import io.coffer.metaserver.state.account.StoredAccount;
import io.coffer.metaserver.state.cluster.ClusterRows;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The golden bytes of the rows that hold protection policies and their defaults. */
final class ProtectionRowsFormatTest {
    private static <V> void assertBytes(Table<V> table, V value, String golden) {
        assertThat(HexFormat.of().formatHex(table.codec().encode(value))).isEqualTo(golden);
        assertThat(table.codec().decode(HexFormat.of().parseHex(golden))).isEqualTo(value);
    }

    @Test
    void aPolicyHasItsBytes() {
        assertThat(HexFormat.of().formatHex(ClusterRows.policy("a"))).isEqualTo("7061");
        assertBytes(
                ClusterRows.POLICIES,
                new ProtectionPolicy(
                        "a",
                        ProtectionScheme.parse("ec-8+3"),
                        ProtectionScheme.parse("replica-4"),
                        128 << 10,
                        FailureDomain.RACK),
                "0a01611204100818031a020804208080082a047261636b");
    }

    @Test
    void aPolicyForSomeSitesHasItsBytesAndKindsThatStayThere() {
        ProtectionPolicy policy = new ProtectionPolicy(
                "a",
                ProtectionScheme.parse("ec-8+3"),
                ProtectionScheme.parse("replica-2"),
                128 << 10,
                FailureDomain.RACK,
                Sites.parse("y, x"));
        assertBytes(ClusterRows.POLICIES, policy, "0a01611204100818031a020802208080082a047261636b320178320179");
        assertThat(policy.kinds())
                .map(VolumeKind::toString)
                .containsExactly("ec-8+3/rack@x,y", "replica-4@x,y", "replica-2/rack@x,y");
        assertThat(InUseFrom.of(policy.toMessage())).isEqualTo(KnownVersions.RELEASE_0_2);
    }

    @Test
    void aPolicyThatContinuesWithoutASiteNeedsVersion7() {
        ProtectionScheme scheme = ProtectionScheme.parseWithSites("x:1,y:1");
        ProtectionPolicy policy = new ProtectionPolicy(
                "a", scheme, scheme, 0, null, Sites.parse("x,y"), true, DiskClass.DEFAULT, DiskClass.DEFAULT);

        assertThat(HexFormat.of().formatHex(policy.toMessage().toByteArray())).endsWith("3201783201793801");
        assertThat(ProtectionPolicy.fromMessage(policy.toMessage())).isEqualTo(policy);
        assertThat(InUseFrom.of(policy.toMessage())).isEqualTo(KnownVersions.RELEASE_0_4);
    }

    @Test
    void diskClassesHaveTheirBytesAndNeedVersion7() {
        ProtectionScheme scheme = ProtectionScheme.parse("replica-1");
        DiskClass f = new DiskClass("f");
        ProtectionPolicy policy =
                new ProtectionPolicy("a", scheme, scheme, 1, null, Sites.ANY, false, new DiskClass("h"), f);
        Disk disk = Disk.placeholder(new NodeId(new UUID(0, 0)), "");

        assertThat(HexFormat.of().formatHex(policy.toMessage().toByteArray())).endsWith("4201684a0166");
        assertThat(HexFormat.of().formatHex(disk.withClass(f).toMessage().toByteArray()))
                .endsWith("fa010166");
        assertThat(InUseFrom.of(policy.toMessage())).isEqualTo(KnownVersions.RELEASE_0_4);
        assertThat(InUseFrom.of(disk.withClass(f).toMessage())).isEqualTo(KnownVersions.RELEASE_0_4);
        assertThat(InUseFrom.of(disk.toMessage())).isEqualTo(KnownVersions.FIRST);
    }

    @Test
    void theDriveOfADiskHasItsBytes() {
        Disk disk = Disk.placeholder(new NodeId(new UUID(0, 0)), "").withDrive("S");
        assertThat(HexFormat.of().formatHex(disk.toMessage().toByteArray())).endsWith("82020153");
        assertThat(InUseFrom.of(disk.toMessage())).isEqualTo(KnownVersions.RELEASE_0_5);
    }

    @Test
    void defaultsHaveTheirBytes() {
        assertBytes(ClusterRows.DEFAULT_POLICY, "a", "61");
        Account account = new Account(new AccountId("000123456789"), "c", "n", "", false, false, 0);
        assertBytes(AccountRows.ACCOUNTS, new StoredAccount(account, 0, "a"), "0a0b08959aef3a1201631a016ed20a0161");
    }
}

package io.coffer.common.backup.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes of docs/internals/formats/disk-backup.md, and the rules of its key. */
final class DiskBackupFormatTest {
    private static final RecoveryKey KEY = key(0);
    private static final String TEXT = "COFFER-AAAQEA-YEAUDA-OCAJBI-FQYDIO-B4IBCE-QTCQKR-MFYYDE-NBXSOB";
    private static final NodeId NODE = new NodeId(new UUID(0, 2));
    private static final DiskId DISK = new DiskId(new UUID(0, 3));
    private static final HostConfigurations HOSTS = new HostConfigurations(
            new TreeMap<>(Map.of("s/r/h", new TreeMap<>(Map.of("a", Optional.of("1"), "b", Optional.empty())))),
            new TreeSet<>(Set.of("key:1")));

    private final Sealer sealer = new Sealer(new byte[ClusterKey.BYTES], new SecureRandom());

    private static RecoveryKey key(int first) {
        byte[] secret = new byte[28];
        for (int i = 0; i < secret.length; i++) {
            secret[i] = (byte) (first + i);
        }
        return new RecoveryKey(secret);
    }

    private static String hex(ByteBuffer bytes) {
        return HexFormat.of().formatHex(ByteString.copyFrom(bytes).toByteArray());
    }

    @Test
    void aKeyIsReadAsPeopleTypeItAndATypoIsNoticed() {
        assertThat(KEY.text()).isEqualTo(TEXT);
        assertThat(RecoveryKey.parse(
                        " \"" + TEXT.toLowerCase(Locale.ROOT).replace('-', ' ').replace('o', '0') + "\"\r\n"))
                .isEqualTo(KEY);
        assertThat(RecoveryKey.parse("It is shown only once:\n\n" + TEXT + "\n\nStore it."))
                .isEqualTo(KEY);
        assertThatThrownBy(() -> RecoveryKey.parse(TEXT.replace("-A", "-C"))).hasMessageContaining("mistyped");
        assertThatThrownBy(() -> RecoveryKey.parse(TEXT.substring(1)))
                .hasMessageEndingWith("the word COFFER is missing");
        assertThatThrownBy(() -> RecoveryKey.parse("Coffer key: " + TEXT.substring(0, TEXT.length() - 7)))
                .hasMessageEndingWith("42 letters and digits follow that word instead of 48");
        for (String form : new String[] {
            TEXT.toLowerCase(Locale.ROOT),
            TEXT.replace('-', '\u2013'),
            TEXT.replace('-', ' '),
            TEXT.substring(0, 30) + "\r\n  " + TEXT.substring(30)
        }) {
            assertThat(RecoveryKey.parse("Coffer recovery key: " + form + "\nStored in 2030."))
                    .isEqualTo(KEY);
        }
        assertThat(KEY.toString()).doesNotContain(TEXT.substring(7, 13));
    }

    @Test
    void theKeysHaveTheirBytes() throws Exception {
        RecoveryKeys keys = new RecoveryKeys(5, KEY, true, true, Optional.of(key(1)), 6);
        assertThat(HexFormat.of().formatHex(sealer.open("document:recovery-keys", keys.seal(sealer))))
                .isEqualTo(
                        "0805121c000102030405060708090a0b0c0d0e0f101112131415161718191a1b180120012a1c0102030405060708090a"
                                + "0b0c0d0e0f101112131415161718191a1b1c3006");
        assertThat(RecoveryKeys.open(keys.seal(sealer), sealer)).isEqualTo(keys);
    }

    @Test
    void aReplacementTakesEffectOnlyWhenItIsConfirmed() {
        RecoveryKeys shown = RecoveryKeys.first(KEY, 100).offering(key(1));
        assertThat(shown.newest()).isEqualTo(KEY);
        RecoveryKeys pending = shown.offering(key(2));
        assertThat(pending.newest()).isEqualTo(key(2));
        assertThat(pending.key()).isEqualTo(KEY);
        assertThat(pending.confirming(key(1), 50)).isEmpty();
        assertThat(pending.confirming(KEY, 50)).isEmpty();
        assertThat(shown.confirming(KEY, 50)).contains(new RecoveryKeys(100, KEY, true, true, Optional.empty(), 0));
        assertThat(pending.confirming(key(2), 50))
                .contains(new RecoveryKeys(101, key(2), true, true, Optional.empty(), 0));
    }

    @Test
    void theStateAndTheSettingsHaveTheirBytes() {
        DiskBackupState state = new DiskBackupState(
                Optional.of(NODE), 1, List.of(DISK), Map.of(new GroupId(4), 5L), 6, 7, 8, "p", List.of());
        assertThat(hex(state.encode()))
                .isEqualTo(
                        "0a2430303030303030302d303030302d303030302d303030302d30303030303030303030303210011a24303030303030"
                                + "30302d303030302d303030302d303030302d303030303030303030303033220408041005280630073808420170");
        assertThat(DiskBackupState.decode(state.encode())).isEqualTo(state);
        DiskBackupState cleared = DiskBackupState.NONE.withCleared(List.of(DISK));
        assertThat(hex(cleared.encode()))
                .isEqualTo("4a2430303030303030302d303030302d303030302d303030302d303030303030303030303033");
        assertThat(DiskBackupState.decode(cleared.encode())).isEqualTo(cleared);
        assertThat(state.withCleared(List.of(DISK)))
                .as("a disk that gets a copy")
                .isEqualTo(state);
        assertThat(hex(HOSTS.encode())).isEqualTo("0a140a05732f722f6812060a016112013112030a016212056b65793a31");
        assertThat(HostConfigurations.decode(HOSTS.encode())).isEqualTo(HOSTS);
    }

    @Test
    void aSeedOpensOnlyWithItsKeyAndIgnoresTheChangesOfARunningCluster() throws Exception {
        Seed seed = seed(7, 100);
        Sealer ofSeed = new Sealer(
                HexFormat.of().parseHex("add61909ba12ed7cb6570bcccef41ceaaf00de752c511794256d98277fc47328"),
                new SecureRandom());
        assertThat(HexFormat.of().formatHex(ofSeed.open("seed", ByteBuffer.wrap(seed.seal(KEY)))))
                .isEqualTo(
                        "0a010112010218082237080112170a091102000000000000001205732f722f681a03683a311a1a0a0911030000000000"
                                + "000012091102000000000000001a022f642803321d0a140a05732f722f6812060a016112013112030a016212056b6579"
                                + "3a313a0104");
        assertThat(Seed.open(seed.seal(KEY), KEY)).contains(seed(8, 50));
        assertThat(Seed.open(seed.seal(KEY), key(1))).isEmpty();
    }

    private static Seed seed(long revision, long freeBytes) {
        ClusterMap map = ClusterMap.of(
                revision,
                List.of(new Node(NODE, "s/r/h", "h:1")),
                List.of(new Disk(DISK, NODE, "/d", Disk.State.HEALTHY, 100, freeBytes)),
                List.of());
        return new Seed(
                ByteBuffer.wrap(new byte[] {1}),
                ByteBuffer.wrap(new byte[] {2}),
                8,
                map,
                3,
                HOSTS,
                ByteBuffer.wrap(new byte[] {4}));
    }
}

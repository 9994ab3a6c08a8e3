package io.coffer.common.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The versions of a cluster key, and the sealers that follow them through a renewal. */
final class ClusterKeyTest {
    private static final byte[] SECRET = {1, 2, 3};

    private final SecureRandom random = new SecureRandom();
    private final ClusterKey first = ClusterKey.make(random);
    private final ClusterKey second = ClusterKey.make(random);
    private final ClusterKey shared = first.with(second);
    private final ClusterKey used = shared.sealingWithNewest();

    private ByteBuffer sealedBy(ClusterKey key) {
        return key.sealer(random).seal("A", SECRET);
    }

    private static boolean opens(Sealer sealer, ByteBuffer sealed) {
        try {
            assertThat(sealer.open("A", sealed)).isEqualTo(SECRET);
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    @Test
    void aVersionIsAddedOnceAndSealsOnlyLater() {
        assertThat(shared.versions()).containsExactly(first, second);
        assertThat(shared.with(second).with(used)).isEqualTo(shared).isNotEqualTo(used);
        assertThat(shared.sealing()).isEqualTo(first);
        assertThat(shared.newest()).isEqualTo(second);
        assertThat(used.sealing()).isEqualTo(second);
        assertThat(used.first()).isEqualTo(first);
    }

    @Test
    void savingOverwritesTheFormerFile(@TempDir Path directory) throws IOException {
        FileSystem keys = RealFileSystem.at(directory);
        shared.save(keys);
        try (InputStream former = Files.newInputStream(directory.resolve(ClusterKey.FILE))) {
            used.save(keys);
            assertThat(former.readAllBytes()).containsOnly(0);
        }
        assertThat(ClusterKey.load(keys)).contains(used);
    }

    @Test
    void aReaderThatASaveOvertakesGetsNoKeyOfZeros(@TempDir Path directory) throws IOException {
        FileSystem keys = RealFileSystem.at(directory);
        first.save(keys);
        FaultyFileSystem overtaken = new FaultyFileSystem(keys);
        Runnable save = () -> assertThatCode(() -> shared.save(keys)).doesNotThrowAnyException();
        overtaken.inject(Operation.READ, new Fault.Before(save)).times(1);
        assertThat(ClusterKey.load(overtaken)).contains(shared);
    }

    @Test
    void theLargestKeyIsReadAgainAndTakesNoMoreVersions() {
        byte[] version = new byte[ClusterKey.BYTES];
        ClusterKey key = first;
        for (int i = 1; i < ClusterKey.MAX_VERSIONS; i++) {
            version[0] = (byte) i;
            key = key.with(ClusterKey.of(version));
        }
        ClusterKey largest = key.sealingWithNewest();

        assertThat(largest.bytes()).hasSize(ClusterKey.MAX_BYTES);
        assertThat(ClusterKey.parse(largest.bytes())).contains(largest);
        assertThatThrownBy(() -> largest.with(second)).hasMessageContaining("at most 250 versions");
    }

    @Test
    void everyChangedBitOfSeveralVersionsIsNoticed() {
        for (int bit = 0; bit < used.bytes().length * 8; bit++) {
            byte[] changed = used.bytes();
            changed[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(ClusterKey.parse(changed))
                    .as(HexFormat.of().toHexDigits(bit))
                    .isEmpty();
        }
    }

    @Test
    void theSealersOfALiveKeyFollowARenewal() {
        LiveClusterKey live = new LiveClusterKey(first);
        Sealer all = live.sealer(random);
        Sealer ofClients = all.withoutFormerVersions();
        Sealer newest = all.newestOnly();
        String fingerprint = all.fingerprint();
        byte[] derived = all.derive("use");

        live.set(shared);
        assertThat(opens(first.sealer(random), all.seal("A", SECRET))).isTrue();
        assertThat(opens(ofClients, sealedBy(first))).isTrue();
        assertThat(opens(ofClients, sealedBy(second))).isTrue();
        assertThat(opens(second.sealer(random), newest.seal("A", SECRET))).isTrue();
        assertThat(opens(newest, sealedBy(first))).isFalse();
        assertThat(all.derive("use")).isEqualTo(derived);

        live.set(used);
        assertThat(opens(second.sealer(random), all.seal("A", SECRET))).isTrue();
        assertThat(opens(all, sealedBy(first))).isTrue();
        assertThat(opens(ofClients, sealedBy(first))).isFalse();
        assertThat(all.derive("use")).isNotEqualTo(derived);
        assertThat(all.fingerprint()).isEqualTo(fingerprint);
        assertThat(all.key()).isSameAs(used);
        assertThatThrownBy(() -> live.set(second)).hasMessageContaining("never be dropped");
    }

    @Test
    void onlyASecretOfAFormerVersionIsSealedAgain() throws Exception {
        Sealer sealer = used.sealer(random);

        ByteBuffer again = sealer.reseal("A", sealedBy(first)).orElseThrow();

        assertThat(opens(second.sealer(random), again)).isTrue();
        assertThat(opens(first.sealer(random), again)).isFalse();
        assertThat(sealer.reseal("A", again)).isEmpty();
        assertThat(shared.sealer(random).reseal("A", again))
                .as("on a node that is a step behind")
                .isEmpty();
        assertThatThrownBy(() -> sealer.reseal("A", sealedBy(ClusterKey.make(random))))
                .isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void aMarkOutlivesSeveralRenewalsAndCannotBeChanged() throws Exception {
        ByteBuffer sealed = sealedBy(first);
        Sealer third = used.with(ClusterKey.make(random)).sealingWithNewest().sealer(random);

        ByteBuffer twice = third.resealWithMark(
                        "A", used.sealer(random).resealWithMark("A", sealed).orElseThrow())
                .orElseThrow();

        assertThat(Sealer.markOf(twice)).isEqualTo(Sealer.markOf(sealed));
        assertThat(twice.remaining()).isEqualTo(sealed.remaining() + Long.BYTES);
        assertThat(opens(third.newestOnly(), twice)).isTrue();
        for (int at = 0; at < twice.remaining(); at++) {
            assertThat(opens(third, twice.slice(0, at))).isFalse();
            twice.put(at, (byte) ~twice.get(at));
            assertThat(opens(third, twice)).isFalse();
            twice.put(at, (byte) ~twice.get(at));
        }
    }
}

package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.deploy.config.StartException;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which scheme a store of one process has, from one start to the next. */
final class StoreProtectionTest {
    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(System::currentTimeMillis).upgraded();

    private String start(String configured, int directories, boolean isNew) throws Exception {
        StoreProtection protection = new StoreProtection(metadata, configured, directories, List.of(), false, isNew);
        protection.note();
        return protection.scheme().toString();
    }

    @Test
    void aStoreOfCopiesGetsMoreOfThemButNoCode() throws Exception {
        assertThat(start("", 2, true)).isEqualTo("replica-2");
        assertThat(start("", 8, false)).isEqualTo("replica-3");
    }

    @Test
    void aCodeStaysUntilTheConfigurationNamesSomethingElse() throws Exception {
        assertThat(start("", 8, true)).isEqualTo("ec-4+2");
        assertThat(start("", 7, false)).isEqualTo("ec-4+2");
        assertThat(start("ec-4+2", 5, false)).isEqualTo("ec-4+2");
        assertThat(start("replica-3", 8, false)).isEqualTo("replica-3");
        assertThat(start("", 8, false)).isEqualTo("replica-3");
    }

    @Test
    void theLineAtTheStartPromisesNothingForVolumesThatBearLess() {
        ProtectionScheme code = ProtectionScheme.parse("ec-4+2");
        String promise = "protection: ec-4+2 on 6 directories; it survives the loss of any 2 disks";

        assertThat(StoreProtection.describe(code, 6, volumes("ec-4+2", "replica-3"), List.of()))
                .isEqualTo(promise);
        assertThat(StoreProtection.describe(code, 6, volumes("replica-1", "ec-4+2", "ec-4+1", "replica-1"), List.of()))
                .isEqualTo(promise + ", except in the volumes of ec-4+1, replica-1");
    }

    private static List<Volume> volumes(String... schemes) {
        NodeId node = new NodeId(new UUID(1, 1));
        return Stream.of(schemes)
                .map(ProtectionScheme::parse)
                .map(scheme -> new Volume(
                        new VolumeId(1),
                        1,
                        scheme.toString(),
                        scheme,
                        Volume.State.OPEN,
                        IntStream.range(0, scheme.width())
                                .mapToObj(disk -> new Member(node, new DiskId(new UUID(2, disk))))
                                .toList()))
                .toList();
    }

    @Test
    void anExistingStoreGetsACodeOnlyWithEnoughDirectories() throws Exception {
        assertThatThrownBy(() -> start("ec-4+2", 5, false))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("takes 6 directories");
        assertThat(start("ec-4+2", 6, false)).isEqualTo("ec-4+2");
        assertThat(start("", 6, false)).isEqualTo("ec-4+2");
    }
}

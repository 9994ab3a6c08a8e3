package io.coffer.common.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.ExpiryRule;
import io.coffer.common.id.NodeId;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes of docs/internals/formats/backup-jobs.md. */
final class BackupAgendaFormatTest {
    private static final String SEALED_OF = "document:backup-jobs";
    private static final String GOLDEN =
            "0a5d0801121f0a0673333a2f2f6212046132563518012201652a01723201613a017342016e1801222430303030303030"
                    + "302d303030302d303030302d303030302d3030303030303030303030322803300438024005480650075a016962017012"
                    + "2c0a1f0a0673333a2f2f6212046132563518012201652a01723201613a017342016e1080dddb0118082009280a";
    private static final BackupOrder ORDER = new BackupOrder("s3://b", "a2V5", true, "e", "r", "a", "s", "n", "", "");
    private static final BackupAgenda AGENDA = new BackupAgenda(
            Optional.of(new BackupJob(
                    1,
                    ORDER,
                    true,
                    new NodeId(new UUID(0, 2)),
                    3,
                    4,
                    new BackupJob.Progress(BackupJob.State.DONE, 5, 6, 7, "i", "p"))),
            Optional.of(new BackupSchedule(ORDER, Duration.ofHours(1), new ExpiryRule(8, 9), 10)),
            false,
            List.of());

    private final Sealer sealer = new Sealer(new byte[ClusterKey.BYTES], new SecureRandom());

    @Test
    void version1IsWrittenAndRead() throws Exception {
        assertThat(HexFormat.of().formatHex(sealer.open(SEALED_OF, AGENDA.seal(sealer))))
                .isEqualTo(GOLDEN);
        assertThat(BackupAgenda.open(sealer.seal(SEALED_OF, HexFormat.of().parseHex(GOLDEN)), sealer))
                .isEqualTo(AGENDA);
    }

    @Test
    void aRenewalLeavesItsMarkAndTheDigestOfThePassphrase() throws Exception {
        BackupAgenda renewed = AGENDA.withoutJob().renewed(11);
        assertThat(HexFormat.of().formatHex(sealer.open(SEALED_OF, renewed.seal(sealer))))
                .isEqualTo("18012240"
                        + HexFormat.of()
                                .formatHex("c06f33c4e31ccd4beab6c0e4456f8b3d8358bf4e0359b4399465dca6a38656f5"
                                        .getBytes(StandardCharsets.US_ASCII)));
        assertThat(BackupAgenda.open(renewed.seal(sealer), sealer)).isEqualTo(renewed);
    }

    @Test
    void anOrderKeepsItsSessionTokenAndAuthorities() {
        BackupOrder order = new BackupOrder("l", "", false, "", "", "", "", "", "t", "c");

        assertThat(HexFormat.of().formatHex(order.encode().toByteArray())).isEqualTo("0a016c4a0174520163");
        assertThat(BackupOrder.decode(order.encode())).isEqualTo(order);
        assertThat(order.withoutSecrets().sessionToken()).isEmpty();
    }

    @Test
    void anotherClustersKeyDoesNotOpenIt() {
        Sealer other = ClusterKey.make(new SecureRandom()).sealer(new SecureRandom());
        assertThatThrownBy(() -> BackupAgenda.open(AGENDA.seal(sealer), other)).isInstanceOf(BackupException.class);
    }
}

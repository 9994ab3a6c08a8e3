package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.common.metadata.replica.TrialReport;
import io.coffer.gateway.feature.replication.adopt.Adoption;
import io.coffer.gateway.feature.replication.adopt.AdoptionProgress;
import io.coffer.gateway.feature.replication.link.ReplicaFrame;
import io.coffer.gateway.feature.replication.transfer.SetAside;
import io.coffer.proto.metadata.ReplicaMessages;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The golden bytes of {@code docs/internals/formats/replication.md}. Those of the messages are fixed by {@code MessagesFormatTest}. */
class ReplicationFormatTest {
    private static final String FAILED = """
            {"named":[{"key":"k","version":1,"versionId":"v","size":2,"sinceMillis":3,"cause":"c"}],"unnamedSinceMillis":4,"retryMillis":5,"rounds":6}""";
    private static final SetAside SET_ASIDE =
            new SetAside(List.of(new SetAside.Failure("k", 1, "v", 2, 3, "c")), 4, 5, 6);

    private static void assertStoredAs(Record value, String golden) {
        assertThat(JsonMapper.shared().writeValueAsString(value)).isEqualTo(golden);
        assertThat(JsonMapper.shared().readValue(golden, value.getClass())).isEqualTo(value);
    }

    @Test
    void theProgressOfADestination() {
        assertStoredAs(
                new ReplicationProgress(7, new ReplicationProgress.Scan("s", 8, 9, 10), SET_ASIDE),
                """
                {"rules":7,"scan":{"key":"s","version":8,"versions":9,"sinceMillis":10},"setAside":%s}""".formatted(FAILED));
    }

    @Test
    void anAdoptionAndItsProgress() {
        assertStoredAs(new Adoption("r", "b", true, Adoption.Stage.FINISHING, 1, 2, false, null), """
                {"remote":"r","bucket":"b","versioned":true,"stage":"FINISHING","startedMillis":1,"askedMillis":2}""");
        assertStoredAs(new Adoption("r", "b", true, Adoption.Stage.ADOPTING, 1, 2, true, null), """
                {"remote":"r","bucket":"b","versioned":true,"stage":"ADOPTING","startedMillis":1,"askedMillis":2,"notesWrites":true}""");
        assertStoredAs(
                new AdoptionProgress(
                        new AdoptionProgress.Pass(
                                1, true, "p", 2, new AdoptionProgress.Counts(3, 4, 5, 6, 7), SET_ASIDE, 8),
                        null,
                        true),
                """
                {"current":{"askedMillis":1,"copying":true,"key":"p","version":2,\
                "counts":{"versions":3,"bytes":4,"superseded":5,"copiedVersions":6,"copiedBytes":7},"failed":%s,"millis":8},"last":null,"listed":true}""".formatted(FAILED));
    }

    @Test
    void theReportOfATrial() {
        TrialReport report = new TrialReport(List.of("m"), List.of("u"), true);
        assertStoredAs(new Adoption("r", "b", true, Adoption.Stage.ADOPTING, 1, 2, true, report), """
                {"remote":"r","bucket":"b","versioned":true,"stage":"ADOPTING","startedMillis":1,"askedMillis":2,"notesWrites":true,\
                "trial":{"missing":["m"],"unchecked":["u"],"tagless":true}}""");
        ByteBuffer golden =
                ByteBuffer.wrap(HexFormat.of().parseHex("0a0172" + "120162" + "5a08" + "0a016d" + "120175" + "1801"));
        ReplicationDestination destination = ReplicationDestination.decode(golden);
        assertThat(destination.trial()).isEqualTo(report);
        assertThat(destination.encode()).isEqualTo(golden);
        assertThat(destination.with(TrialReport.NONE).encode()).isEqualTo(golden.slice(0, 6));
    }

    @Test
    void theNeedForEncryptionAndTheFindingOfItsLack() {
        ByteBuffer golden = ByteBuffer.wrap(HexFormat.of().parseHex("0a0172" + "120162" + "6001"));
        ReplicationDestination destination = ReplicationDestination.decode(golden);

        assertThat(destination.requiresEncryption()).isTrue();
        assertThat(destination.encode()).isEqualTo(golden);
        assertThat(destination.requiringEncryption(false).encode()).isEqualTo(golden.slice(0, 6));
        TrialReport report = TrialReport.NONE.withUnencryptedCopies(true);
        assertThat(report.missing()).containsExactly("The store does not encrypt, so its copies are unencrypted.");
        assertThat(ReplicationDestination.hashOfRules(destination.with(report).encode()))
                .isEqualTo(golden.hashCode());
    }

    @Test
    void theNotesOfAWriteBack() {
        assertThat(SourceEntry.writtenVersion("k", 7).name()).isEqualTo("written version 7");
        assertThat(SourceEntry.writtenSize("k", 8).name()).isEqualTo("written size 8");
    }

    @Test
    void theNameOfADestinationInReceipts() {
        assertThat(new RemoteBucket("west", "photos").id()).isEqualTo(0x47675d2e905bd885L);
    }

    @Test
    void aFailureAfterAnArrival() {
        Provenance.Receipt failure =
                new Provenance.Receipt(1, 2, 4, true, "c", "").after(new Provenance.Receipt(1, 2, 3, false, "c", ""));
        assertThat(HexFormat.of().formatHex(failure.toMessage().toByteArray()))
                .isEqualTo("090100000000000000" + "1002" + "18ffffffff0f" + "2001" + "2a0163");
        assertThat(Provenance.Receipt.fromMessage(failure.toMessage()).hasArrived())
                .isTrue();
    }

    @Test
    void aFrame() throws Exception {
        ReplicaMessages.ReplicaRequest head = ReplicaMessages.ReplicaRequest.newBuilder()
                .setStep(ReplicaMessages.ReplicaRequest.Step.WHOLE)
                .build();
        assertThat(HexFormat.of()
                        .formatHex(ReplicaFrame.write(head, new ByteArrayInputStream(new byte[] {7}))
                                .readAllBytes()))
                .isEqualTo("00000002" + "0801" + "07" + "fb608bb5");
    }
}

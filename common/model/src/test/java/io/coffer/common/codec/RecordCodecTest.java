package io.coffer.common.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.proto.metadata.CommandMessages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RecordCodecTest {
    private static final BucketId BUCKET = new BucketId(7);

    @Test
    void nullIsAnAbsentFieldAndADefaultIsAPresentOne() {
        var absent = new BucketCommand.SetBucketDocument(BUCKET, DocumentKind.CORS, null, null);
        CommandMessages.Command without = MetadataCodec.encode(absent);
        assertThat(without.getSetBucketDocument().hasContent()).isFalse();
        assertThat(without.getSetBucketDocument().hasIfRevision()).isFalse();
        assertThat(MetadataCodec.decode(without)).isEqualTo(absent);

        var present = new BucketCommand.SetBucketDocument(BUCKET, DocumentKind.CORS, ByteBuffer.allocate(0), 0L);
        CommandMessages.Command with = MetadataCodec.encode(present);
        assertThat(with.getSetBucketDocument().hasContent()).isTrue();
        assertThat(with.getSetBucketDocument().hasIfRevision()).isTrue();
        assertThat(MetadataCodec.decode(with)).isEqualTo(present);
    }

    @Test
    void anAbsentMessageGivesItsDefaultsToAComponentThatCannotBeNull() {
        CommandMessages.Command.Builder envelope = CommandMessages.Command.newBuilder();
        envelope.getSetNodeMaintenanceBuilder();
        assertThat(MetadataCodec.decode(envelope.build()))
                .isEqualTo(new NodeCommand.SetNodeMaintenance(new NodeId(new UUID(0, 0)), 0, List.of()));
    }

    @Test
    void badInputCausesTheExceptionOfTheValueItself() {
        CommandMessages.Command.Builder unknownConstant = CommandMessages.Command.newBuilder();
        unknownConstant.getSetBucketDocumentBuilder().setBucket(7).setKindValue(99);
        assertThatIllegalArgumentException().isThrownBy(() -> MetadataCodec.decode(unknownConstant.build()));

        CommandMessages.Command.Builder tooManyDigits = CommandMessages.Command.newBuilder();
        tooManyDigits.getDeleteAccountBuilder().setId(-1);
        assertThatIllegalArgumentException().isThrownBy(() -> MetadataCodec.decode(tooManyDigits.build()));
    }

    @Test
    void aForbiddenNullIsNotDropped() {
        assertThatNullPointerException()
                .isThrownBy(() -> MetadataCodec.encode(new AccountCommand.DeleteAccessKey(null)));
    }

    @Test
    void aComponentWithoutAFieldIsRefused() {
        record SetAccountEnabled(AccountId id, boolean enabled, String reason) {}
        assertMisfit(SetAccountEnabled.class, "has the component reason");
    }

    @Test
    void aFieldWithoutAComponentIsRefused() {
        record SetAccountEnabled(AccountId id) {}
        assertMisfit(SetAccountEnabled.class, "has no component for the fields [Enabled]");
    }

    @Test
    void aComponentOfAnotherTypeIsRefused() {
        record SetAccountEnabled(int id, boolean enabled) {}
        assertMisfit(SetAccountEnabled.class, "int cannot be converted to long");
    }

    @Test
    void aNullableComponentNeedsAFieldThatCanBeAbsent() {
        record SetAccountEnabled(@Nullable AccountId id, boolean enabled) {}
        assertMisfit(SetAccountEnabled.class, "hasId");
    }

    @Test
    void aMessageWithAlternativesIsRefused() {
        record SetBucketSetting(BucketId bucket) {}
        assertMisfit(SetBucketSetting.class, "oneof");
    }

    @Test
    void aRecordWithAnUnknownNameIsRefused() {
        record EnableAccount(AccountId id, boolean enabled) {}
        assertMisfit(EnableAccount.class, "does not name one field of Command");
    }

    private static void assertMisfit(Class<?> type, String problem) {
        assertThatIllegalStateException()
                .isThrownBy(() -> EnvelopeField.of(type, CommandMessages.Command.getDefaultInstance()))
                .withMessageContaining(problem);
    }
}

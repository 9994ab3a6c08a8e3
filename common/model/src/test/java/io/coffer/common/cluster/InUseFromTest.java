package io.coffer.common.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.wire.MetadataCodec;
import io.coffer.proto.metadata.ClusterMessages;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.RowMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Whatever the log or a row can hold has a version of the cluster from which on it may be used. A command or field that fails here is new: give it
 * the option {@code since_version}, as docs/internals/extending.md describes.
 */
class InUseFromTest {
    /** Fields that older servers may ignore, because no row depends on them. */
    private static final Set<String> IGNORED = Set.of(
            "CommandBatch.failures",
            "CommandBatch.failures_as_of",
            "CommandBatch.changes",
            "ChangesHash.counting",
            "ChangesHash.first",
            "ChangesHash.last",
            "ChangesHash.hash");

    /** The number of fields and constants that came with each released version. */
    private static final Map<Integer, Long> FROZEN =
            Map.of(1, 610L, 2, 11L, 3, 25L, 4, 92L, 5, 12L, 6, 374L, 7, 159L, 8, 17L);

    /** The fields of version 1. */
    private static final String VERSION_1 = """
            AbortUpload: partition key upload
            AccessControlList: grants
            AccessKey: access_key account sealed_secret description enabled created_millis
            Account: id canonical_id name email root enabled created_millis
            AccountRow: account buckets
            ActivateBucket: bucket
            AllocatorsRow: last_bucket last_partition last_volume cluster_revision
            AppendObject: partition key owner etag size checksums strict attributes payload condition versioning offset
            ApplySettings: bucket partition settings
            Assembled: upload parts
            AssemblyRow: references groups bucket key completion
            Attribute: name value
            Attributes: headers user_metadata tags lock acl encryption
            BeginBucketDeletion: bucket
            BeginPurge: bucket
            Bucket: id name owner region created_millis state versioning policy partitions settings
            BucketDocumentRow: revision content
            BucketEncryption: method key bucket_key blocked
            BucketRow: bucket folded_name
            BucketSettings: revision applied partition_revision lock ownership public_access_block acceleration_suspended documents encryption
            CancelBucketDeletion: bucket
            Chain: id length parts
            ChangeVersion: partition key version tags retention legal_hold acl
            Checksum: algorithm type value
            ClientToken: id fingerprint
            ClientTokenRow: fingerprint reply
            ClosePartition: bucket partition
            ClusterMap: revision nodes disks volumes groups gone
            Command: initialize_cluster create_account set_account_enabled delete_account create_access_key set_access_key_enabled delete_access_key
            Command: create_bucket activate_bucket begin_bucket_deletion cancel_bucket_deletion finish_bucket_deletion register_node register_disk
            Command: report_disk create_volume update_volume set_node_state set_node_draining remove_node remove_disk mark_behind member_caught_up
            Command: set_group create_token redeem_token delete_token set_document set_bucket_setting set_bucket_document note_settings_applied
            Command: set_group_behind begin_purge note_purge open_partition close_partition reopen_partition put_object delete_object delete_objects
            Command: create_upload put_part complete_upload abort_upload forget_extents release_parts apply_settings change_version append_object
            Command: compose_object rename_object purge_partition renew_seals
            CommandBatch: stamp_micros envelopes elapsed_micros
            CompleteUpload: partition key upload parts expected_size expected_checksum condition versioning
            ComposeObject: partition key owner sources attributes condition versioning
            ComposeSource: key version etag
            CountersRow: objects versions delete_markers uploads version_bytes upload_bytes
            CreateAccessKey: access_key account sealed_secret description
            CreateAccount: id canonical_id name email root
            CreateBucket: name folded_name owner region policy versioning settings
            CreateToken: id role secret_hash expires_millis
            CreateUpload: partition key upload owner attributes checksum_algorithm checksum_type initiator
            CreateVolume: volume
            DataRun: inline extent inline_seal inline_offset inline_length
            DefaultRetention: mode days years
            DeleteAccessKey: access_key
            DeleteAccount: id
            DeleteObject: partition target versioning owner
            DeleteObjects: partition targets versioning owner
            DeleteTarget: key version condition if_match_size if_match_modified_seconds bypass_governance if_latest unless_latest
            DeleteToken: id
            Disk: id node path state total_bytes free_bytes
            DiskReportRow: sequence reported_millis
            Document: name revision value
            DocumentRevision: kind revision
            Encryption: method key context bucket_key key_check
            Envelope: request command
            ExtentRow: volume length references due_millis
            ExtentSlice: extent volume owner extent_length offset length seal
            Extents: slices
            FinishBucketDeletion: bucket
            ForgetExtents: extents
            Grant: canonical_id group permission
            Id128: high low
            InitializeCluster: cluster
            JoinToken: id role secret_hash expires_millis node key_hash
            MarkBehind: missed
            MarkerRow: sequence
            Member: node disk behind_since_millis previous_node previous_disk previous_complete
            MemberCaughtUp: volume index epoch marks sequence
            MetadataGroup: id members founding behind
            MissedWrite: volume index born_millis epoch
            Node: id location address role name peer_address state draining
            NotePurge: bucket versions bytes kept ended
            NoteSettingsApplied: bucket revision
            NullVersionRow: sequence
            ObjectCondition: if_match if_none_match modified_since_seconds unmodified_since_seconds
            ObjectLock: enabled default_retention
            ObjectPart: number size etag modified_millis checksum
            ObjectVersion: key version null_version latest delete_marker owner etag size modified_millis parts checksum attributes pieces
            OpenPartition: bucket partition settings
            PartGroup: first_number count size
            PartName: number etag checksum
            PartRow: etag size modified_millis checksum runs
            Partition: id start_key end_key group epoch
            PartitionRef: bucket partition epoch
            PartitionRow: bucket partition closed uploads_after settings
            PartitionSettings: versioning lock revision
            Payload: inline extents shared assembled inline_seal
            PieceRow: offset runs assembly references
            PublicAccessBlock: block_public_acls ignore_public_acls block_public_policy restrict_public_buckets
            PurgePartition: bucket partition after max_versions
            PurgeRow: begun_millis versions bytes kept ended
            PutObject: partition key owner etag size checksum attributes payload condition versioning
            PutPart: partition key upload number etag size checksum payload
            RawChecksum: algorithm type value
            RedeemToken: id secret_hash role node key_hash
            RegisterDisk: disk sequence
            RegisterNode: node
            ReleaseParts: max_parts
            RemoveDisk: disk
            RemoveNode: node
            RemovedNode: id removed_millis
            RenameObject: partition source source_condition key condition versioning owner token source_version
            RenewSeals: key below renewals
            ReopenPartition: bucket partition
            ReportDisk: disk state total_bytes free_bytes sequence
            RequestRow: outcome
            RetentionChange: mode until_millis bypass_governance
            RetiredRow: bucket key runs assembly chain
            Run: extent inline_id inline_length inline_seal inline_offset inline_row_length
            Scheme: copies data parity
            SealFenceRow: below moved
            SealPair: before after
            SealRenewal: table row seals
            SetAccessKeyEnabled: access_key enabled
            SetAccountEnabled: id enabled
            SetBucketDocument: bucket kind content
            SetBucketSetting: bucket versioning lock ownership public_access_block no_public_access_block acceleration_suspended encryption
            SetBucketSetting: no_encryption
            SetDocument: name expected_revision value
            SetGroup: group expected
            SetGroupBehind: group behind
            SetNodeDraining: node draining
            SetNodeState: node state
            Shared: partition key version offset length
            TagsChange: tags
            UpdateVolume: volume expected_epoch
            Upload: key id owner initiated_millis attributes checksum_algorithm checksum_type initiator
            UploadRow: sequence owner attributes checksum_algorithm checksum_type parts bytes initiator
            VersionLock: mode until_millis hold
            VersionRow: sequence null_version delete_marker owner etag size parts checksum storage_class attributes inline_id runs assembly etag_text
            VersionRow: chain
            VersionSelector: latest null_version exact
            Volume: id epoch policy scheme state members
            WriteCondition: if_match if_none_match
            """;

    private static List<FieldDescriptor> fields() {
        return Stream.of(
                        CommandMessages.getDescriptor(),
                        ClusterMessages.getDescriptor(),
                        ValueMessages.getDescriptor(),
                        RowMessages.getDescriptor())
                .flatMap(file -> file.getMessageTypes().stream())
                .flatMap(InUseFromTest::fields)
                .toList();
    }

    private static Stream<FieldDescriptor> fields(Descriptor message) {
        return Stream.concat(
                message.getFields().stream(), message.getNestedTypes().stream().flatMap(InUseFromTest::fields));
    }

    @Test
    void whatVersion1LacksNamesItsVersion() {
        Set<String> expected = new TreeSet<>(IGNORED);
        VERSION_1.lines().map(line -> line.split(": ")).forEach(message -> {
            for (String field : message[1].split(" ")) {
                expected.add(message[0] + "." + field);
            }
        });
        assertThat(fields().stream()
                        .filter(field -> !hasVersion(field))
                        .map(field -> field.getContainingType().getName() + "." + field.getName()))
                .as("fields without the option since_version")
                .hasSameElementsAs(expected);
    }

    /** Whether the field has a later version itself, or is in a later message that only such fields contain. */
    private static boolean hasVersion(FieldDescriptor field) {
        List<FieldDescriptor> holders = fields().stream()
                .filter(holder -> holder.getType() == FieldDescriptor.Type.MESSAGE
                        && holder.getMessageType().equals(field.getContainingType()))
                .toList();
        return InUseFrom.of(field) > KnownVersions.FIRST
                || !VERSION_1.contains("\n" + field.getContainingType().getName() + ": ")
                        && !holders.isEmpty()
                        && holders.stream().allMatch(InUseFromTest::hasVersion);
    }

    /** A release refuses nothing of its own version, so a later addition to that version would reach members that cannot apply it. */
    @Test
    void aReleasedVersionGainsNothing() {
        List<FieldDescriptor> fields = new ArrayList<>(fields());
        // The commands and rows of later versions also contain the messages of other files.
        for (int i = 0; i < fields.size(); i++) {
            FieldDescriptor field = fields.get(i);
            if (field.getType() == FieldDescriptor.Type.MESSAGE && firstVersion(field, fields) > KnownVersions.FIRST) {
                fields.addAll(field.getMessageType().getFields().stream()
                        .filter(inner -> !fields.contains(inner))
                        .toList());
            }
        }
        Stream<Integer> ofConstants = fields.stream()
                .filter(field -> field.getType() == FieldDescriptor.Type.ENUM)
                .flatMap(field -> field.getEnumType().getValues().stream())
                .distinct()
                .map(InUseFrom::of);
        Stream<Integer> ofFields = fields.stream()
                .filter(field -> !IGNORED.contains(field.getContainingType().getName() + "." + field.getName()))
                .map(field -> firstVersion(field, fields));
        assertThat(Stream.concat(ofFields, ofConstants)
                        .collect(Collectors.groupingBy(version -> version, Collectors.counting())))
                .as("the fields and constants of each version; a new one needs a version that no release has")
                .containsAllEntriesOf(FROZEN);
    }

    /** The field's own version, or the lowest one in which its message can be stored if that is higher. */
    private static int firstVersion(FieldDescriptor field, List<FieldDescriptor> fields) {
        // A message may contain itself.
        List<FieldDescriptor> outside = fields.stream()
                .filter(other -> !other.getContainingType().equals(field.getContainingType()))
                .toList();
        int ofMessage = outside.stream()
                .filter(holder -> holder.getType() == FieldDescriptor.Type.MESSAGE
                        && holder.getMessageType().equals(field.getContainingType()))
                .mapToInt(holder -> firstVersion(holder, outside))
                .min()
                .orElse(KnownVersions.FIRST);
        return Math.max(InUseFrom.of(field), ofMessage);
    }

    @Test
    void thisProgramKnowsEveryVersionThatIsNamed() {
        assertThat(fields()).allMatch(field -> KnownVersions.OWN.include(InUseFrom.of(field)));
        assertThat(fields().stream()
                        .filter(field -> field.getType() == FieldDescriptor.Type.ENUM)
                        .flatMap(field -> field.getEnumType().getValues().stream()))
                .allMatch(constant -> KnownVersions.OWN.include(InUseFrom.of(constant)));
    }

    @Test
    void aCommandNeedsWhatItselfAndItsFieldsNeed() {
        assertThat(InUseFrom.of(MetadataCodec.encode(new ClusterCommand.DeleteToken("t"))))
                .isEqualTo(1);
        assertThat(InUseFrom.of(MetadataCodec.encode(new RaiseGroupVersion(1)))).isEqualTo(2);
        assertThat(InUseFrom.of(ObjectAttributes.EMPTY
                        .withLock(VersionLock.NONE.withReleasedHold())
                        .toMessage()))
                .isEqualTo(2)
                .isEqualTo(VersionLock.releasedSince());
        assertThat(InUseFrom.of(ObjectAttributes.EMPTY
                        .withLock(VersionLock.NONE.withHold(true))
                        .toMessage()))
                .as("the later field isn't set")
                .isEqualTo(1);
    }

    @Test
    void aChecksumThatTheFirstReleaseCannotDecodeNeedsVersion2() {
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            ValueMessages.Algorithm named = StoredChecksum.algorithmToMessage(algorithm);
            var put = CommandMessages.PutObject.newBuilder()
                    .setChecksum(ValueMessages.Checksum.newBuilder().setAlgorithm(named));
            assertThat(InUseFrom.of(put.build()))
                    .as(algorithm.name())
                    .isEqualTo(named.getNumber() <= ValueMessages.Algorithm.SHA256_VALUE ? 1 : 2);
        }
    }
}

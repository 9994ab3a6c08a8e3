package io.coffer.common.metadata.wire;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccessKeyReply;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.account.AccountReply;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.DefaultPoliciesReply;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.identity.IdentityChangesReply;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.ResolvedReply;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.DeletesReply;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectsPage;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.RenamedReply;
import io.coffer.common.metadata.object.RunsReply;
import io.coffer.common.metadata.object.SnapshotQuery;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.object.VersionsPage;
import io.coffer.common.metadata.reclaim.KeptReply;
import io.coffer.common.metadata.replica.FindSeen;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.GetSplitStatus;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.common.metadata.tier.RestoresReply;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.PartsPage;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.common.metadata.upload.UploadReply;
import io.coffer.common.metadata.upload.UploadsPage;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.ReplyMessages;

/**
 * Commands, queries and replies to messages and back. Encoding equal records gives equal bytes. Decoding a message that no
 * encoder made is an {@link IllegalArgumentException}. Inline bytes are views, never copies, in both directions: what was
 * given to encode, and the message that was decoded, must not change afterwards.
 *
 * <p>Only a record with its own {@code writeTo} has a case here. The codecs of all others are {@linkplain DerivedRecords derived}.
 */
public final class MetadataCodec {
    private MetadataCodec() {}

    public static CommandMessages.Command encode(Command<?> command) {
        CommandMessages.Command.Builder envelope = CommandMessages.Command.newBuilder();
        command.writeTo(envelope);
        return envelope.build();
    }

    public static Command<?> decode(CommandMessages.Command m) {
        return switch (m.getCommandCase()) {
            case CREATE_BUCKET -> BucketCommand.CreateBucket.fromMessage(m.getCreateBucket());
            case SET_BUCKET_SETTING -> BucketCommand.SetBucketSetting.fromMessage(m.getSetBucketSetting());
            case OPEN_PARTITION -> PartitionCommand.OpenPartition.fromMessage(m.getOpenPartition());
            case MARK_BEHIND -> VolumeCommand.MarkBehind.fromMessage(m.getMarkBehind());
            case PUT_OBJECT -> ObjectCommand.PutObject.fromMessage(m.getPutObject());
            case APPEND_OBJECT -> ObjectCommand.AppendObject.fromMessage(m.getAppendObject());
            case COMPOSE_OBJECT -> ObjectCommand.ComposeObject.fromMessage(m.getComposeObject());
            case RENAME_OBJECT -> ObjectCommand.RenameObject.fromMessage(m.getRenameObject());
            case DELETE_OBJECT -> ObjectCommand.DeleteObject.fromMessage(m.getDeleteObject());
            case DELETE_OBJECTS -> ObjectCommand.DeleteObjects.fromMessage(m.getDeleteObjects());
            case CHANGE_VERSION -> ObjectCommand.ChangeVersion.fromMessage(m.getChangeVersion());
            case CREATE_UPLOAD -> UploadCommand.CreateUpload.fromMessage(m.getCreateUpload());
            case PUT_PART -> UploadCommand.PutPart.fromMessage(m.getPutPart());
            case COMPLETE_UPLOAD -> UploadCommand.CompleteUpload.fromMessage(m.getCompleteUpload());
            case ABORT_UPLOAD -> UploadCommand.AbortUpload.fromMessage(m.getAbortUpload());
            case FINISH_REVISIT ->
                new RewriteCommand.FinishRevisit(DerivedCodec.decode(m.getFinishRevisit(), Revisit.class));
            case RECEIVE_RENAME -> TransferCommand.ReceiveRename.fromMessage(m.getReceiveRename());
            case FINISH_RENAME ->
                new TransferCommand.FinishRename(ObjectCommand.RenameObject.fromMessage(m.getFinishRename()));
            case RECEIVE_COMPOSE -> TransferCommand.ReceiveCompose.fromMessage(m.getReceiveCompose());
            case RECEIVE_COPY -> TransferCommand.ReceiveCopy.fromMessage(m.getReceiveCopy());
            case RESERVE_SOURCE ->
                new TransferCommand.ReserveSource(ObjectCommand.RenameObject.fromMessage(m.getReserveSource()));
            case CLAIM_SOURCE ->
                new TransferCommand.ClaimSource(ObjectCommand.RenameObject.fromMessage(m.getClaimSource()));
            case RELEASE_SOURCE ->
                new TransferCommand.ReleaseSource(ObjectCommand.RenameObject.fromMessage(m.getReleaseSource()));
            case CANCEL_CUT -> new SplitCommand.CancelCut();
            case FORK_GROUP -> new SplitCommand.ForkGroup(DerivedCodec.decode(m.getForkGroup(), Fork.class));
            case BEGIN_SPLIT ->
                new LayoutCommand.BeginSplit(new GroupId(m.getBeginSplit().getGroup()));
            case CANCEL_SPLIT ->
                new LayoutCommand.CancelSplit(new GroupId(m.getCancelSplit().getGroup()));
            case FINISH_RESTORE -> TierCommand.FinishRestore.fromMessage(m.getFinishRestore());
            case PUT_REPLICA -> ReplicaCommand.PutReplica.fromMessage(m.getPutReplica());
            case NOTE_RECEIPTS -> ReplicaCommand.NoteReceipts.fromMessage(m.getNoteReceipts());
            case DROP_ABSENT -> ReplicaCommand.DropAbsent.fromMessage(m.getDropAbsent());
            case COMMAND_NOT_SET -> throw new IllegalArgumentException("an unknown or empty command");
            default -> DerivedRecords.command(m);
        };
    }

    public static QueryMessages.Query encode(Query<?> query) {
        QueryMessages.Query.Builder envelope = QueryMessages.Query.newBuilder();
        query.writeTo(envelope);
        return envelope.build();
    }

    public static Query<?> decode(QueryMessages.Query m) {
        return switch (m.getQueryCase()) {
            case GET_ACCESS_KEY -> AccountQuery.GetAccessKey.fromMessage(m.getGetAccessKey());
            case GET_ACCOUNT -> AccountQuery.GetAccount.fromMessage(m.getGetAccount());
            case GET_BUCKET -> BucketQuery.GetBucket.fromMessage(m.getGetBucket());
            case LIST_BUCKETS -> BucketQuery.ListBuckets.fromMessage(m.getListBuckets());
            case GET_BUCKET_DOCUMENT -> BucketQuery.GetBucketDocument.fromMessage(m.getGetBucketDocument());
            case GET_OBJECT -> ObjectQuery.GetObject.fromMessage(m.getGetObject());
            case READ_RUNS -> ObjectQuery.ReadRuns.fromMessage(m.getReadRuns());
            case LIST_OBJECTS -> ObjectQuery.ListObjects.fromMessage(m.getListObjects());
            case LIST_VERSIONS -> ObjectQuery.ListVersions.fromMessage(m.getListVersions());
            case TAKE_SNAPSHOT -> new SnapshotQuery.TakeSnapshot(SnapshotQuery.Name.fromMessage(m.getTakeSnapshot()));
            case READ_SNAPSHOT -> SnapshotQuery.ReadSnapshot.fromMessage(m.getReadSnapshot());
            case RELEASE_SNAPSHOT ->
                new SnapshotQuery.ReleaseSnapshot(SnapshotQuery.Name.fromMessage(m.getReleaseSnapshot()));
            case LIST_UPLOADS -> UploadQuery.ListUploads.fromMessage(m.getListUploads());
            case GET_UPLOAD -> UploadQuery.GetUpload.fromMessage(m.getGetUpload());
            case LIST_PARTS -> UploadQuery.ListParts.fromMessage(m.getListParts());
            case READ_PART_RUNS -> UploadQuery.ReadPartRuns.fromMessage(m.getReadPartRuns());
            case LIST_OBJECT_PARTS -> UploadQuery.ListObjectParts.fromMessage(m.getListObjectParts());
            case RESOLVE_KEY -> IdentityQuery.ResolveKey.fromMessage(m.getResolveKey());
            case RESOLVE_ENTITIES -> IdentityQuery.ResolveEntities.fromMessage(m.getResolveEntities());
            case GET_IDENTITY_CHANGES -> IdentityQuery.GetIdentityChanges.fromMessage(m.getGetIdentityChanges());
            case GET_SPLIT_STATE -> new SplitQuery.GetSplitState();
            case GET_SPLIT_STATUS ->
                new GetSplitStatus(new GroupId(m.getGetSplitStatus().getGroup()));
            case LIST_MOVES -> new TierQuery.ListMoves(DerivedCodec.decode(m.getListMoves(), ListRevisits.class));
            case GET_RESTORE -> TierQuery.GetRestore.fromMessage(m.getGetRestore());
            case LIST_NEW_LOCKS ->
                new TierQuery.ListNewLocks(DerivedCodec.decode(m.getListNewLocks(), ListRevisits.class));
            case GET_COPY -> TierQuery.GetCopy.fromMessage(m.getGetCopy());
            case QUERY_NOT_SET -> throw new IllegalArgumentException("an unknown or empty query");
            default -> DerivedRecords.query(m);
        };
    }

    public static ReplyMessages.Reply encode(Reply reply) {
        ReplyMessages.Reply.Builder envelope = ReplyMessages.Reply.newBuilder();
        reply.writeTo(envelope);
        return envelope.build();
    }

    public static Reply decode(ReplyMessages.Reply m) {
        return switch (m.getReplyCase()) {
            case DONE -> Reply.DONE;
            case ACCOUNT -> AccountReply.fromMessage(m.getAccount());
            case ACCESS_KEY -> AccessKeyReply.fromMessage(m.getAccessKey());
            case BUCKET -> BucketReply.fromMessage(m.getBucket());
            case BUCKETS -> BucketsReply.fromMessage(m.getBuckets());
            case BUCKET_DOCUMENT -> BucketDocumentReply.fromMessage(m.getBucketDocument());
            case CLUSTER_ID -> ClusterIdReply.fromMessage(m.getClusterId());
            case DEFAULT_POLICIES -> DefaultPoliciesReply.fromMessage(m.getDefaultPolicies());
            case DOCUMENT -> DocumentReply.fromMessage(m.getDocument().getDocument());
            case PUT -> PutReply.fromMessage(m.getPut());
            case DELETE -> DeleteReply.fromMessage(m.getDelete());
            case DELETES -> DeletesReply.fromMessage(m.getDeletes());
            case COMPLETE -> CompleteReply.fromMessage(m.getComplete());
            case OBJECT -> ObjectReply.fromMessage(m.getObject());
            case RUNS -> RunsReply.fromMessage(m.getRuns());
            case OBJECTS_PAGE -> ObjectsPage.fromMessage(m.getObjectsPage());
            case VERSIONS_PAGE -> VersionsPage.fromMessage(m.getVersionsPage());
            case PART -> PartReply.fromMessage(m.getPart());
            case UPLOADS_PAGE -> UploadsPage.fromMessage(m.getUploadsPage());
            case UPLOAD -> UploadReply.fromMessage(m.getUpload());
            case PARTS_PAGE -> PartsPage.fromMessage(m.getPartsPage());
            case RESOLVED -> ResolvedReply.fromMessage(m.getResolved());
            case IDENTITY_CHANGES -> IdentityChangesReply.fromMessage(m.getIdentityChanges());
            case RESTORES -> RestoresReply.fromMessage(m.getRestores());
            case RENAMED -> RenamedReply.fromMessage(m.getRenamed());
            case SPLIT_STATUS -> SplitStatus.fromMessage(m.getSplitStatus());
            case KEPT -> KeptReply.fromMessage(m.getKept());
            case SEEN -> new FindSeen.Seen(m.getSeen().getVersionsList());
            case REPLY_NOT_SET -> throw new IllegalArgumentException("an unknown or empty reply");
            default -> DerivedRecords.reply(m);
        };
    }

    public static ReplyMessages.Outcome success(Reply reply) {
        return ReplyMessages.Outcome.newBuilder().setReply(encode(reply)).build();
    }

    public static ReplyMessages.Outcome refused(RefusedException refused) {
        return ReplyMessages.Outcome.newBuilder()
                .setRefused(ReplyMessages.Refused.newBuilder()
                        .setRefusal(Refusal.toMessage(refused.refusal()))
                        .setDetail(refused.detail()))
                .build();
    }

    /** The reply, or the refusal as it was thrown. */
    public static Reply decode(ReplyMessages.Outcome message) throws RefusedException {
        return switch (message.getOutcomeCase()) {
            case REPLY -> decode(message.getReply());
            case REFUSED -> {
                Refusal refusal = Refusal.fromMessage(message.getRefused().getRefusal());
                if (refusal == null) {
                    throw new IllegalArgumentException("refused without a refusal");
                }
                throw new RefusedException(refusal, message.getRefused().getDetail());
            }
            case OUTCOME_NOT_SET -> throw new IllegalArgumentException("an empty outcome");
        };
    }
}

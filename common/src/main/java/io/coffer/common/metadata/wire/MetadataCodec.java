package io.coffer.common.metadata.wire;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccessKeyReply;
import io.coffer.common.metadata.account.AccessKeysReply;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.account.AccountReply;
import io.coffer.common.metadata.account.AccountsReply;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.DefaultPoliciesReply;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.bucket.PurgesReply;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.common.metadata.change.SetAsidePage;
import io.coffer.common.metadata.cluster.BehindReply;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterMapReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.cluster.MarksReply;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.cluster.TimeReply;
import io.coffer.common.metadata.cluster.TokensReply;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.cluster.VolumeReply;
import io.coffer.common.metadata.encryption.FindSeals;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.encryption.SealsPage;
import io.coffer.common.metadata.encryption.SealsReply;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.common.metadata.identity.EntitiesReply;
import io.coffer.common.metadata.identity.IdentityChangesReply;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.KeysReply;
import io.coffer.common.metadata.identity.ResolvedReply;
import io.coffer.common.metadata.identity.TenantsReply;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.DeletesReply;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectsPage;
import io.coffer.common.metadata.object.PurgedReply;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.RenamedReply;
import io.coffer.common.metadata.object.RunsReply;
import io.coffer.common.metadata.object.SnapshotQuery;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.object.VersionsPage;
import io.coffer.common.metadata.quota.AllowancesReply;
import io.coffer.common.metadata.quota.GetAllowances;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.quota.QuotasReply;
import io.coffer.common.metadata.quota.SetAllowance;
import io.coffer.common.metadata.rate.RateLimitsReply;
import io.coffer.common.metadata.rate.RateQuery;
import io.coffer.common.metadata.rate.SetRates;
import io.coffer.common.metadata.reclaim.ExtentsReply;
import io.coffer.common.metadata.reclaim.KeptReply;
import io.coffer.common.metadata.reclaim.QueueReply;
import io.coffer.common.metadata.reclaim.ReclaimBacklog;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.reclaim.ReclaimReply;
import io.coffer.common.metadata.reclaim.ReleasedReply;
import io.coffer.common.metadata.reclaim.UsedVolumesReply;
import io.coffer.common.metadata.replica.FindSeen;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.rewrite.ConversionsReply;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.rewrite.ListConversions;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.rewrite.RevisitsReply;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.SearchPage;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.GetSplitStatus;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.NeededExtents;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.common.metadata.tier.RestoresReply;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierExtents;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.PartsPage;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.common.metadata.upload.UploadReply;
import io.coffer.common.metadata.upload.UploadsPage;
import io.coffer.common.metadata.usage.ListPartitionSizes;
import io.coffer.common.metadata.usage.SizesReply;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.metadata.usage.UsageExpiry;
import io.coffer.common.metadata.usage.UsageQuery;
import io.coffer.common.metadata.usage.UsageTotalsReply;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.ReplyMessages;

/**
 * Commands, queries and replies to messages and back. Encoding equal records gives equal bytes. Decoding a message that no
 * encoder made is an {@link IllegalArgumentException}. Inline bytes are views, never copies, in both directions: what was
 * given to encode, and the message that was decoded, must not change afterwards.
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
            case CREATE_ACCOUNT -> AccountCommand.CreateAccount.fromMessage(m.getCreateAccount());
            case SET_ACCOUNT_ENABLED -> AccountCommand.SetAccountEnabled.fromMessage(m.getSetAccountEnabled());
            case DELETE_ACCOUNT -> AccountCommand.DeleteAccount.fromMessage(m.getDeleteAccount());
            case CREATE_ACCESS_KEY -> AccountCommand.CreateAccessKey.fromMessage(m.getCreateAccessKey());
            case SET_ACCESS_KEY_ENABLED -> AccountCommand.SetAccessKeyEnabled.fromMessage(m.getSetAccessKeyEnabled());
            case DELETE_ACCESS_KEY -> AccountCommand.DeleteAccessKey.fromMessage(m.getDeleteAccessKey());
            case CREATE_BUCKET -> BucketCommand.CreateBucket.fromMessage(m.getCreateBucket());
            case ACTIVATE_BUCKET -> BucketCommand.ActivateBucket.fromMessage(m.getActivateBucket());
            case BEGIN_BUCKET_DELETION -> BucketCommand.BeginBucketDeletion.fromMessage(m.getBeginBucketDeletion());
            case CANCEL_BUCKET_DELETION -> BucketCommand.CancelBucketDeletion.fromMessage(m.getCancelBucketDeletion());
            case BEGIN_PURGE -> BucketCommand.BeginPurge.fromMessage(m.getBeginPurge());
            case NOTE_PURGE -> BucketCommand.NotePurge.fromMessage(m.getNotePurge());
            case FINISH_BUCKET_DELETION -> BucketCommand.FinishBucketDeletion.fromMessage(m.getFinishBucketDeletion());
            case SET_BUCKET_SETTING -> BucketCommand.SetBucketSetting.fromMessage(m.getSetBucketSetting());
            case SET_BUCKET_DOCUMENT -> BucketCommand.SetBucketDocument.fromMessage(m.getSetBucketDocument());
            case NOTE_SETTINGS_APPLIED -> BucketCommand.NoteSettingsApplied.fromMessage(m.getNoteSettingsApplied());
            case OPEN_PARTITION -> PartitionCommand.OpenPartition.fromMessage(m.getOpenPartition());
            case APPLY_SETTINGS -> PartitionCommand.ApplySettings.fromMessage(m.getApplySettings());
            case FENCE_DELETIONS ->
                new BucketCommand.FenceDeletions(
                        new BucketId(m.getFenceDeletions().getBucket()));
            case CLOSE_PARTITION -> PartitionCommand.ClosePartition.fromMessage(m.getClosePartition());
            case REOPEN_PARTITION -> PartitionCommand.ReopenPartition.fromMessage(m.getReopenPartition());
            case INITIALIZE_CLUSTER -> ClusterCommand.InitializeCluster.fromMessage(m.getInitializeCluster());
            case RAISE_CLUSTER_VERSION -> ClusterCommand.RaiseClusterVersion.fromMessage(m.getRaiseClusterVersion());
            case CREATE_TOKEN -> ClusterCommand.CreateToken.fromMessage(m.getCreateToken());
            case EXCHANGE_TOKEN -> ClusterCommand.ExchangeToken.fromMessage(m.getExchangeToken());
            case REDEEM_TOKEN -> ClusterCommand.RedeemToken.fromMessage(m.getRedeemToken());
            case DELETE_TOKEN -> ClusterCommand.DeleteToken.fromMessage(m.getDeleteToken());
            case SET_DOCUMENT -> ClusterCommand.SetDocument.fromMessage(m.getSetDocument());
            case REGISTER_NODE -> NodeCommand.RegisterNode.fromMessage(m.getRegisterNode());
            case SET_NODE_STATE -> NodeCommand.SetNodeState.fromMessage(m.getSetNodeState());
            case SET_NODE_DRAINING -> NodeCommand.SetNodeDraining.fromMessage(m.getSetNodeDraining());
            case REMOVE_NODE -> NodeCommand.RemoveNode.fromMessage(m.getRemoveNode());
            case REGISTER_DISK -> NodeCommand.RegisterDisk.fromMessage(m.getRegisterDisk());
            case SET_DISK_SLOW -> NodeCommand.SetDiskSlow.fromMessage(m.getSetDiskSlow());
            case REPORT_DISK -> NodeCommand.ReportDisk.fromMessage(m.getReportDisk());
            case ADOPT_DISKS -> NodeCommand.AdoptDisks.fromMessage(m.getAdoptDisks());
            case SET_NODE_MAINTENANCE -> NodeCommand.SetNodeMaintenance.fromMessage(m.getSetNodeMaintenance());
            case SET_DISK_DRAINING -> NodeCommand.SetDiskDraining.fromMessage(m.getSetDiskDraining());
            case REASSIGN_DISK -> NodeCommand.ReassignDisk.fromMessage(m.getReassignDisk());
            case REMOVE_DISK -> NodeCommand.RemoveDisk.fromMessage(m.getRemoveDisk());
            case SET_GROUP -> NodeCommand.SetGroup.fromMessage(m.getSetGroup());
            case SET_GROUP_LOAD -> NodeCommand.SetGroupLoad.fromMessage(m.getSetGroupLoad());
            case SET_GROUP_BEHIND -> NodeCommand.SetGroupBehind.fromMessage(m.getSetGroupBehind());
            case CREATE_POLICY -> ProtectionCommand.CreatePolicy.fromMessage(m.getCreatePolicy());
            case DELETE_POLICY -> ProtectionCommand.DeletePolicy.fromMessage(m.getDeletePolicy());
            case SET_DEFAULT_POLICY -> ProtectionCommand.SetDefaultPolicy.fromMessage(m.getSetDefaultPolicy());
            case CREATE_VOLUME -> VolumeCommand.CreateVolume.fromMessage(m.getCreateVolume());
            case UPDATE_VOLUME -> VolumeCommand.UpdateVolume.fromMessage(m.getUpdateVolume());
            case GIVE_UP_VOLUME -> VolumeCommand.GiveUpVolume.fromMessage(m.getGiveUpVolume());
            case DELETE_VOLUME -> VolumeCommand.DeleteVolume.fromMessage(m.getDeleteVolume());
            case MARK_BEHIND -> VolumeCommand.MarkBehind.fromMessage(m.getMarkBehind());
            case MEMBER_CAUGHT_UP -> VolumeCommand.MemberCaughtUp.fromMessage(m.getMemberCaughtUp());
            case RAISE_GROUP_VERSION -> RaiseGroupVersion.fromMessage(m.getRaiseGroupVersion());
            case PUT_OBJECT -> ObjectCommand.PutObject.fromMessage(m.getPutObject());
            case APPEND_OBJECT -> ObjectCommand.AppendObject.fromMessage(m.getAppendObject());
            case COMPOSE_OBJECT -> ObjectCommand.ComposeObject.fromMessage(m.getComposeObject());
            case RENAME_OBJECT -> ObjectCommand.RenameObject.fromMessage(m.getRenameObject());
            case DELETE_OBJECT -> ObjectCommand.DeleteObject.fromMessage(m.getDeleteObject());
            case DELETE_OBJECTS -> ObjectCommand.DeleteObjects.fromMessage(m.getDeleteObjects());
            case CHANGE_VERSION -> ObjectCommand.ChangeVersion.fromMessage(m.getChangeVersion());
            case PURGE_PARTITION -> ObjectCommand.PurgePartition.fromMessage(m.getPurgePartition());
            case CREATE_UPLOAD -> UploadCommand.CreateUpload.fromMessage(m.getCreateUpload());
            case PUT_PART -> UploadCommand.PutPart.fromMessage(m.getPutPart());
            case COMPLETE_UPLOAD -> UploadCommand.CompleteUpload.fromMessage(m.getCompleteUpload());
            case ABORT_UPLOAD -> UploadCommand.AbortUpload.fromMessage(m.getAbortUpload());
            case REPLACE_STAND_IN -> ReplaceStandIn.fromMessage(m.getReplaceStandIn());
            case RENEW_SEALS -> RenewSeals.fromMessage(m.getRenewSeals());
            case FORGET_EXTENTS -> ReclaimCommand.ForgetExtents.fromMessage(m.getForgetExtents());
            case POSTPONE_EXTENTS -> ReclaimCommand.PostponeExtents.fromMessage(m.getPostponeExtents());
            case FENCE_VOLUMES -> ReclaimCommand.FenceVolumes.fromMessage(m.getFenceVolumes());
            case RELEASE_PARTS -> ReclaimCommand.ReleaseParts.fromMessage(m.getReleaseParts());
            case PUT_ENTITY -> IdentityCommand.PutEntity.fromMessage(m.getPutEntity());
            case DELETE_ENTITY -> IdentityCommand.DeleteEntity.fromMessage(m.getDeleteEntity());
            case REPLACE_ACCESS_KEY -> IdentityCommand.ReplaceAccessKey.fromMessage(m.getReplaceAccessKey());
            case NOTE_KEY_USES -> IdentityCommand.NoteKeyUses.fromMessage(m.getNoteKeyUses());
            case PUT_TENANT -> IdentityCommand.PutTenant.fromMessage(m.getPutTenant());
            case DELETE_TENANT -> IdentityCommand.DeleteTenant.fromMessage(m.getDeleteTenant());
            case SET_ACCOUNT_TENANT -> IdentityCommand.SetAccountTenant.fromMessage(m.getSetAccountTenant());
            case CONVERT_BUCKET -> ConversionCommand.ConvertBucket.fromMessage(m.getConvertBucket());
            case NOTE_CONVERSION -> ConversionCommand.NoteConversion.fromMessage(m.getNoteConversion());
            case REPLACE_RUNS -> RewriteCommand.ReplaceRuns.fromMessage(m.getReplaceRuns());
            case QUEUE_REVISIT -> RewriteCommand.QueueRevisit.fromMessage(m.getQueueRevisit());
            case FINISH_REVISIT -> new RewriteCommand.FinishRevisit(Revisit.fromMessage(m.getFinishRevisit()));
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
            case BEGIN_CUT -> SplitCommand.BeginCut.fromMessage(m.getBeginCut());
            case COUNT_CUT -> new SplitCommand.CountCut(m.getCountCut().getRows());
            case CANCEL_CUT -> new SplitCommand.CancelCut();
            case FORK_GROUP -> new SplitCommand.ForkGroup(Fork.fromMessage(m.getForkGroup()));
            case END_FORK -> SplitCommand.EndFork.fromMessage(m.getEndFork());
            case DROP_LEFTOVERS ->
                new SplitCommand.DropLeftovers(m.getDropLeftovers().getRows());
            case BEGIN_SPLIT ->
                new LayoutCommand.BeginSplit(new GroupId(m.getBeginSplit().getGroup()));
            case FINISH_SPLIT -> LayoutCommand.FinishSplit.fromMessage(m.getFinishSplit());
            case CANCEL_SPLIT ->
                new LayoutCommand.CancelSplit(new GroupId(m.getCancelSplit().getGroup()));
            case SET_CLASSES -> TierCommand.SetClasses.fromMessage(m.getSetClasses());
            case QUEUE_MOVES -> TierCommand.QueueMoves.fromMessage(m.getQueueMoves());
            case FINISH_MOVES -> TierCommand.FinishMoves.fromMessage(m.getFinishMoves());
            case BEGIN_RESTORE -> TierCommand.BeginRestore.fromMessage(m.getBeginRestore());
            case FINISH_RESTORE -> TierCommand.FinishRestore.fromMessage(m.getFinishRestore());
            case KEEP_COPY -> TierCommand.KeepCopy.fromMessage(m.getKeepCopy());
            case SET_RATES -> SetRates.fromMessage(m.getSetRates());
            case SET_QUOTA -> QuotaCommand.SetQuota.fromMessage(m.getSetQuota());
            case CHARGE_BUCKET -> QuotaCommand.ChargeBucket.fromMessage(m.getChargeBucket());
            case BEGIN_EPOCHS ->
                new QuotaCommand.BeginEpochs(new BucketId(m.getBeginEpochs().getBucket()));
            case NOTE_CHARGED -> QuotaCommand.NoteCharged.fromMessage(m.getNoteCharged());
            case REQUEST_GRANT -> QuotaCommand.RequestGrant.fromMessage(m.getRequestGrant());
            case SET_ALLOWANCE -> SetAllowance.fromMessage(m.getSetAllowance());
            case RECORD_TRAFFIC -> UsageCommand.RecordTraffic.fromMessage(m.getRecordTraffic());
            case RECORD_SIZES -> UsageCommand.RecordSizes.fromMessage(m.getRecordSizes());
            case EXPIRE_USAGE -> new UsageCommand.ExpireUsage();
            case SET_SUBSCRIPTIONS -> ChangeCommand.SetSubscriptions.fromMessage(m.getSetSubscriptions());
            case ADVANCE_CURSOR -> ChangeCommand.AdvanceCursor.fromMessage(m.getAdvanceCursor());
            case WATCH_CHANGES -> ChangeCommand.WatchChanges.fromMessage(m.getWatchChanges());
            case TRIM_CHANGE_LOG -> ChangeCommand.TrimChangeLog.fromMessage(m.getTrimChangeLog());
            case LIMIT_CHANGE_LOGS ->
                new ChangeCommand.LimitChangeLogs(m.getLimitChangeLogs().getMaxBytes());
            case SET_CHANGE_ASIDE -> ChangeCommand.SetChangeAside.fromMessage(m.getSetChangeAside());
            case DELETE_SET_ASIDE -> ChangeCommand.DeleteSetAside.fromMessage(m.getDeleteSetAside());
            case NOTE_PROGRESS -> ChangeCommand.NoteProgress.fromMessage(m.getNoteProgress());
            case PUT_REPLICA -> ReplicaCommand.PutReplica.fromMessage(m.getPutReplica());
            case NOTE_RECEIPTS -> ReplicaCommand.NoteReceipts.fromMessage(m.getNoteReceipts());
            case DROP_ABSENT -> ReplicaCommand.DropAbsent.fromMessage(m.getDropAbsent());
            case FORGET_SEEN ->
                new ReplicaCommand.ForgetSeen(new BucketId(m.getForgetSeen().getBucket()));
            case UPDATE_SEARCH_INDEX -> UpdateSearchIndex.fromMessage(m.getUpdateSearchIndex());
            case COMMAND_NOT_SET -> throw new IllegalArgumentException("an unknown or empty command");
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
            case LIST_ACCOUNTS -> new AccountQuery.ListAccounts();
            case LIST_ACCESS_KEYS -> AccountQuery.ListAccessKeys.fromMessage(m.getListAccessKeys());
            case GET_BUCKET -> BucketQuery.GetBucket.fromMessage(m.getGetBucket());
            case LIST_BUCKETS -> BucketQuery.ListBuckets.fromMessage(m.getListBuckets());
            case GET_BUCKET_DOCUMENT -> BucketQuery.GetBucketDocument.fromMessage(m.getGetBucketDocument());
            case LIST_PURGES -> new BucketQuery.ListPurges();
            case GET_USAGE -> GetUsage.fromMessage(m.getGetUsage());
            case GET_CLUSTER_MAP ->
                new ClusterQuery.GetClusterMap(m.getGetClusterMap().getRevisionOnly());
            case GET_DEFAULT_POLICIES -> new BucketQuery.GetDefaultPolicies();
            case GET_MEMBER_MARKS -> ClusterQuery.GetMemberMarks.fromMessage(m.getGetMemberMarks());
            case LIST_TOKENS -> new ClusterQuery.ListTokens();
            case GET_DOCUMENT -> ClusterQuery.GetDocument.fromMessage(m.getGetDocument());
            case GET_CLUSTER_ID -> new ClusterQuery.GetClusterId();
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
            case LIST_STAND_INS -> ListStandIns.fromMessage(m.getListStandIns());
            case FIND_SEALS -> FindSeals.fromMessage(m.getFindSeals());
            case FIND_UNREFERENCED -> ReclaimQuery.FindUnreferenced.fromMessage(m.getFindUnreferenced());
            case MEASURE_QUEUE -> ReclaimQuery.MeasureQueue.fromMessage(m.getMeasureQueue());
            case LIST_POSTPONED -> ReclaimQuery.ListPostponed.fromMessage(m.getListPostponed());
            case GET_RECLAIM_BACKLOG -> new ReclaimQuery.GetReclaimBacklog();
            case LIST_EXTENTS -> ReclaimQuery.ListExtents.fromMessage(m.getListExtents());
            case FIND_KEPT -> ReclaimQuery.FindKept.fromMessage(m.getFindKept());
            case FIND_USED_VOLUMES -> ReclaimQuery.FindUsedVolumes.fromMessage(m.getFindUsedVolumes());
            case DUE_EXTENTS -> ReclaimQuery.DueExtents.fromMessage(m.getDueExtents());
            case GET_ENTITIES -> IdentityQuery.GetEntities.fromMessage(m.getGetEntities());
            case FIND_ENTITY -> IdentityQuery.FindEntity.fromMessage(m.getFindEntity());
            case LIST_ENTITIES -> IdentityQuery.ListEntities.fromMessage(m.getListEntities());
            case COUNT_ENTITIES -> IdentityQuery.CountEntities.fromMessage(m.getCountEntities());
            case RESOLVE_KEY -> IdentityQuery.ResolveKey.fromMessage(m.getResolveKey());
            case RESOLVE_ENTITIES -> IdentityQuery.ResolveEntities.fromMessage(m.getResolveEntities());
            case GET_IDENTITY_CHANGES -> IdentityQuery.GetIdentityChanges.fromMessage(m.getGetIdentityChanges());
            case GET_KEY -> IdentityQuery.GetKey.fromMessage(m.getGetKey());
            case LIST_KEYS -> IdentityQuery.ListKeys.fromMessage(m.getListKeys());
            case FIND_ACCOUNT -> IdentityQuery.FindAccount.fromMessage(m.getFindAccount());
            case PAGE_ACCOUNTS -> IdentityQuery.PageAccounts.fromMessage(m.getPageAccounts());
            case GET_TENANT -> IdentityQuery.GetTenant.fromMessage(m.getGetTenant());
            case LIST_TENANTS -> IdentityQuery.ListTenants.fromMessage(m.getListTenants());
            case LIST_CONVERSIONS -> ListConversions.fromMessage(m.getListConversions());
            case GET_BUCKET_BY_ID -> BucketQuery.GetBucketById.fromMessage(m.getGetBucketById());
            case FIND_RUNS -> FindRuns.fromMessage(m.getFindRuns());
            case LIST_REVISITS -> ListRevisits.fromMessage(m.getListRevisits());
            case GET_SPLIT_STATE -> new SplitQuery.GetSplitState();
            case LIST_PARTITIONS ->
                new SplitQuery.ListPartitions(m.getListPartitions().getStart());
            case FIND_NEEDED -> SplitQuery.FindNeeded.fromMessage(m.getFindNeeded());
            case GET_SPLIT_STATUS ->
                new GetSplitStatus(new GroupId(m.getGetSplitStatus().getGroup()));
            case LIST_MOVES -> new TierQuery.ListMoves(ListRevisits.fromMessage(m.getListMoves()));
            case LIST_RESTORES -> TierQuery.ListRestores.fromMessage(m.getListRestores());
            case GET_RESTORE -> TierQuery.GetRestore.fromMessage(m.getGetRestore());
            case LIST_NEW_LOCKS -> new TierQuery.ListNewLocks(ListRevisits.fromMessage(m.getListNewLocks()));
            case LIST_TIER_EXTENTS -> TierQuery.ListTierExtents.fromMessage(m.getListTierExtents());
            case GET_COPY -> TierQuery.GetCopy.fromMessage(m.getGetCopy());
            case GET_TIER_USAGE ->
                new TierQuery.GetTierUsage(m.getGetTierUsage().getTier());
            case FIND_RATE_LIMITS -> RateQuery.FindRateLimits.fromMessage(m.getFindRateLimits());
            case LIST_RATE_LIMITS -> RateQuery.ListRateLimits.fromMessage(m.getListRateLimits());
            case GET_QUOTA -> QuotaQuery.GetQuota.fromMessage(m.getGetQuota());
            case FIND_QUOTA -> QuotaQuery.FindQuota.fromMessage(m.getFindQuota());
            case LIST_QUOTAS -> QuotaQuery.ListQuotas.fromMessage(m.getListQuotas());
            case GET_ALLOWANCES -> GetAllowances.fromMessage(m.getGetAllowances());
            case READ_USAGE -> UsageQuery.ReadUsage.fromMessage(m.getReadUsage());
            case LIST_RECORDED_SIZES ->
                new UsageQuery.ListRecordedSizes(m.getListRecordedSizes().getStart());
            case LIST_PARTITION_SIZES ->
                new ListPartitionSizes(m.getListPartitionSizes().getStart());
            case READ_CHANGES -> ChangeQuery.ReadChanges.fromMessage(m.getReadChanges());
            case LIST_CHANGE_LOGS -> ChangeQuery.ListChangeLogs.fromMessage(m.getListChangeLogs());
            case GET_CHANGE_LOG ->
                new ChangeQuery.GetChangeLog(new BucketId(m.getGetChangeLog().getBucket()));
            case READ_SET_ASIDE -> ChangeQuery.ReadSetAside.fromMessage(m.getReadSetAside());
            case READ_PROGRESS -> ChangeQuery.ReadProgress.fromMessage(m.getReadProgress());
            case FIND_SEEN -> FindSeen.fromMessage(m.getFindSeen());
            case GET_SEARCH_INDEX -> SearchQuery.GetSearchIndex.fromMessage(m.getGetSearchIndex());
            case FIND_OBJECTS -> SearchQuery.FindObjects.fromMessage(m.getFindObjects());
            case QUERY_NOT_SET -> throw new IllegalArgumentException("an unknown or empty query");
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
            case ACCOUNTS -> AccountsReply.fromMessage(m.getAccounts());
            case ACCESS_KEY -> AccessKeyReply.fromMessage(m.getAccessKey());
            case ACCESS_KEYS -> AccessKeysReply.fromMessage(m.getAccessKeys());
            case BUCKET -> BucketReply.fromMessage(m.getBucket());
            case BUCKETS -> BucketsReply.fromMessage(m.getBuckets());
            case BUCKET_DOCUMENT -> BucketDocumentReply.fromMessage(m.getBucketDocument());
            case PURGES -> PurgesReply.fromMessage(m.getPurges());
            case USAGE -> UsageReply.fromMessage(m.getUsage());
            case TIME -> TimeReply.fromMessage(m.getTime());
            case CLUSTER_MAP -> ClusterMapReply.fromMessage(m.getClusterMap());
            case CLUSTER_ID -> ClusterIdReply.fromMessage(m.getClusterId());
            case VOLUME -> VolumeReply.fromMessage(m.getVolume());
            case DEFAULT_POLICIES -> DefaultPoliciesReply.fromMessage(m.getDefaultPolicies());
            case MARKS -> MarksReply.fromMessage(m.getMarks());
            case BEHIND -> BehindReply.fromMessage(m.getBehind());
            case TOKENS -> TokensReply.fromMessage(m.getTokens());
            case DOCUMENT -> DocumentReply.fromMessage(m.getDocument().getDocument());
            case PURGED -> PurgedReply.fromMessage(m.getPurged());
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
            case STAND_INS -> StandInsReply.fromMessage(m.getStandIns());
            case SEALS -> SealsReply.fromMessage(m.getSeals());
            case SEALS_PAGE -> SealsPage.fromMessage(m.getSealsPage());
            case RELEASED -> ReleasedReply.fromMessage(m.getReleased());
            case EXTENTS -> ExtentsReply.fromMessage(m.getExtents());
            case QUEUE -> QueueReply.fromMessage(m.getQueue());
            case RECLAIM_BACKLOG -> ReclaimBacklog.fromMessage(m.getReclaimBacklog());
            case USED_VOLUMES -> UsedVolumesReply.fromMessage(m.getUsedVolumes());
            case RECLAIM -> ReclaimReply.fromMessage(m.getReclaim());
            case ENTITIES -> EntitiesReply.fromMessage(m.getEntities());
            case COUNT -> CountReply.fromMessage(m.getCount());
            case RESOLVED -> ResolvedReply.fromMessage(m.getResolved());
            case IDENTITY_CHANGES -> IdentityChangesReply.fromMessage(m.getIdentityChanges());
            case KEYS -> KeysReply.fromMessage(m.getKeys());
            case TENANTS -> TenantsReply.fromMessage(m.getTenants());
            case CONVERSIONS -> ConversionsReply.fromMessage(m.getConversions());
            case FOUND_RUNS -> FoundRuns.fromMessage(m.getFoundRuns());
            case REVISITS -> RevisitsReply.fromMessage(m.getRevisits());
            case RESTORES -> RestoresReply.fromMessage(m.getRestores());
            case RENAMED -> RenamedReply.fromMessage(m.getRenamed());
            case SPLIT_STATE -> SplitState.fromMessage(m.getSplitState());
            case FORK -> Fork.fromMessage(m.getFork());
            case SPLIT_STATUS -> SplitStatus.fromMessage(m.getSplitStatus());
            case PARTITIONS_PAGE -> PartitionsPage.fromMessage(m.getPartitionsPage());
            case NEEDED -> NeededExtents.fromMessage(m.getNeeded());
            case TIER_EXTENTS -> TierExtents.fromMessage(m.getTierExtents());
            case KEPT -> KeptReply.fromMessage(m.getKept());
            case TIER_USAGE -> TierUsage.fromMessage(m.getTierUsage());
            case RATE_LIMITS -> RateLimitsReply.fromMessage(m.getRateLimits());
            case QUOTAS -> QuotasReply.fromMessage(m.getQuotas());
            case ALLOWANCES -> AllowancesReply.fromMessage(m.getAllowances());
            case USAGE_TOTALS -> UsageTotalsReply.fromMessage(m.getUsageTotals());
            case SIZES -> SizesReply.fromMessage(m.getSizes());
            case USAGE_EXPIRY -> UsageExpiry.fromMessage(m.getUsageExpiry());
            case CHANGES -> ChangesPage.fromMessage(m.getChanges());
            case SET_ASIDE -> SetAsidePage.fromMessage(m.getSetAside());
            case CHANGE_LOGS -> ChangeLogsReply.fromMessage(m.getChangeLogs());
            case CURSOR -> ChangeCursor.fromMessage(m.getCursor());
            case SEEN -> new FindSeen.Seen(m.getSeen().getVersionsList());
            case SEARCH_INDEX -> SearchIndexState.fromMessage(m.getSearchIndex());
            case SEARCH_PAGE -> SearchPage.fromMessage(m.getSearchPage());
            case REPLY_NOT_SET -> throw new IllegalArgumentException("an unknown or empty reply");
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

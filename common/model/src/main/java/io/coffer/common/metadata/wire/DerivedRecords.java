package io.coffer.common.metadata.wire;

import com.google.protobuf.MessageLite;
import io.coffer.common.codec.EnvelopeField;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.rate.RateQuery;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.metadata.usage.UsageQuery;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decodes the commands, queries and replies that have no hand-written codec. A command or query has the name of its field in the envelope, and a
 * reply has the name of its message. Each record is looked up on first use, so that a start loads only those that it needs.
 */
final class DerivedRecords {
    /** The interfaces with nested records. */
    private static final List<Class<?>> FAMILIES = List.of(
            AccountCommand.class,
            AccountQuery.class,
            BucketCommand.class,
            BucketQuery.class,
            ChangeCommand.class,
            ChangeQuery.class,
            ClusterCommand.class,
            ClusterQuery.class,
            ConversionCommand.class,
            HistoryQuery.class,
            IdentityCommand.class,
            IdentityQuery.class,
            LayoutCommand.class,
            NodeCommand.class,
            ObjectCommand.class,
            PartitionCommand.class,
            PlaintextCommand.class,
            PlaintextQuery.class,
            ProtectionCommand.class,
            QuotaCommand.class,
            QuotaQuery.class,
            RateQuery.class,
            ReclaimCommand.class,
            ReclaimQuery.class,
            ReplicaCommand.class,
            RewriteCommand.class,
            SearchQuery.class,
            SplitCommand.class,
            SplitQuery.class,
            TierCommand.class,
            TierQuery.class,
            UsageCommand.class,
            UsageQuery.class,
            VolumeCommand.class,
            WindowCommand.class,
            WindowQuery.class);

    /** The packages with records in files of their own. */
    private static final List<String> SUBJECTS = List.of(
            "account",
            "bucket",
            "change",
            "cluster",
            "encryption",
            "identity",
            "object",
            "quota",
            "rate",
            "reclaim",
            "recovery",
            "replica",
            "rewrite",
            "search",
            "split",
            "standin",
            "tier",
            "upload",
            "usage");

    private static final Map<Enum<?>, EnvelopeField> BY_CASE = new ConcurrentHashMap<>();

    private DerivedRecords() {}

    static Command<?> command(CommandMessages.Command envelope) {
        return read(Command.class, envelope, envelope.getCommandCase());
    }

    static Query<?> query(QueryMessages.Query envelope) {
        return read(Query.class, envelope, envelope.getQueryCase());
    }

    static Reply reply(ReplyMessages.Reply envelope) {
        return read(Reply.class, envelope, envelope.getReplyCase());
    }

    private static <T> T read(Class<T> kind, MessageLite envelope, Enum<?> which) {
        EnvelopeField field = BY_CASE.get(which);
        if (field == null) {
            String name = kind == Reply.class ? EnvelopeField.messageName(which) : EnvelopeField.fieldName(which);
            field = EnvelopeField.of(find(kind, name), envelope);
            BY_CASE.put(which, field);
        }
        return kind.cast(field.read(envelope));
    }

    private static Class<?> find(Class<?> kind, String name) {
        List<String> candidates = new ArrayList<>();
        for (Class<?> family : FAMILIES) {
            if (kind.isAssignableFrom(family)) {
                candidates.add(family.getName() + "$" + name);
            }
        }
        for (String subject : SUBJECTS) {
            candidates.add(String.join(".", kind.getPackageName(), subject, name));
        }
        for (String candidate : candidates) {
            Class<?> found = Class.forName(kind.getModule(), candidate);
            if (found != null && kind.isAssignableFrom(found)) {
                return found;
            }
        }
        throw new IllegalStateException("No " + kind.getSimpleName() + " is named " + name
                + ". Give its record that name, and list its interface or package in DerivedRecords.");
    }
}

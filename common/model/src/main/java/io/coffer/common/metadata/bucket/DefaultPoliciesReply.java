package io.coffer.common.metadata.bucket;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The names of the protection policies that new buckets get by default.
 *
 * @param cluster empty if none is set
 * @param accounts only those that have a default of their own
 */
public record DefaultPoliciesReply(String cluster, Map<AccountId, String> accounts) implements Reply {

    public DefaultPoliciesReply {
        accounts = Map.copyOf(accounts);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        ReplyMessages.DefaultPoliciesReply.Builder m =
                envelope.getDefaultPoliciesBuilder().setCluster(cluster);
        accounts.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().value()))
                .forEach(entry -> m.addAccountsBuilder()
                        .setAccount(IdCodec.encode(entry.getKey()))
                        .setName(entry.getValue()));
    }

    public static DefaultPoliciesReply fromMessage(ReplyMessages.DefaultPoliciesReply m) {
        return new DefaultPoliciesReply(
                m.getCluster(),
                m.getAccountsList().stream()
                        .collect(Collectors.toMap(
                                one -> IdCodec.account(one.getAccount()), ReplyMessages.AccountPolicy::getName)));
    }
}

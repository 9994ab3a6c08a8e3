package io.coffer.common.metadata.identity;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.proto.metadata.IdentityMessages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A temporary key. Its whole state is encrypted into its token, so that the cluster stores nothing for a session.
 *
 * @param role the id of the role that was assumed; empty if the session acts as whoever its lineage names
 * @param login whether a person has logged in, as opposed to a key that asked for it
 */
public record Session(
        String accessKey,
        String secret,
        AccountId account,
        String role,
        long roleEpoch,
        boolean login,
        long issuedMillis,
        long expiresMillis,
        Terms terms,
        Lineage lineage) {
    /**
     * The terms that the requester of a session sets.
     *
     * @param name the name of a role session
     * @param policy a document that limits the session; empty for none
     * @param policyIds managed policies that limit it
     * @param context values of condition keys, such as {@code jwt:sub}
     */
    public record Terms(
            String name,
            String policy,
            List<String> policyIds,
            Map<String, String> tags,
            Map<String, List<String>> context) {
        public static final Terms NONE = new Terms("", "", List.of(), Map.of(), Map.of());

        public Terms {
            policyIds = List.copyOf(policyIds);
            tags = Sorted.map(tags);
            context = Map.copyOf(context);
        }

        /** Returns these terms with further values of condition keys. */
        public Terms with(Map<String, List<String>> facts) {
            Map<String, List<String>> all = new TreeMap<>(context);
            all.putAll(facts);
            return new Terms(name, policy, policyIds, tags, all);
        }
    }

    @Override
    public String toString() {
        return "Session[" + accessKey + "]";
    }

    public byte[] toBytes() {
        IdentityMessages.Session.Builder m = IdentityMessages.Session.newBuilder()
                .setAccessKey(accessKey)
                .setSecret(secret)
                .setAccount(IdCodec.encode(account))
                .setRole(role)
                .setRoleEpoch(roleEpoch)
                .setName(terms.name)
                .setLogin(login)
                .setIssuedMillis(issuedMillis)
                .setExpiresMillis(expiresMillis)
                .setPolicy(terms.policy)
                .addAllPolicyIds(terms.policyIds)
                .addAllTags(Sorted.toMessages(terms.tags))
                .setLineage(lineage.toMessage());
        new TreeMap<>(terms.context)
                .forEach((name, values) -> values.forEach(
                        value -> m.addContextBuilder().setName(name).setText(value)));
        return m.build().toByteArray();
    }

    public static Session fromBytes(byte[] bytes) {
        IdentityMessages.Session m = Messages.parse(IdentityMessages.Session.parser(), ByteBuffer.wrap(bytes));
        Map<String, List<String>> context = m.getContextList().stream()
                .collect(Collectors.groupingBy(
                        IdentityMessages.NamedText::getName,
                        Collectors.mapping(IdentityMessages.NamedText::getText, Collectors.toUnmodifiableList())));
        Terms terms = new Terms(
                m.getName(), m.getPolicy(), m.getPolicyIdsList(), Sorted.fromMessages(m.getTagsList()), context);
        return new Session(
                m.getAccessKey(),
                m.getSecret(),
                IdCodec.account(m.getAccount()),
                m.getRole(),
                m.getRoleEpoch(),
                m.getLogin(),
                m.getIssuedMillis(),
                m.getExpiresMillis(),
                terms,
                Lineage.fromMessage(m.getLineage()));
    }
}

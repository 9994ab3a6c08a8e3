package io.coffer.common.metadata.encryption;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.KeyMessages;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Encodes and decodes the documents that store the keys of the key store and their permitted users. */
public final class KeyStoreCodec {
    private KeyStoreCodec() {}

    /** Encodes the keys as the stored document. */
    public static ByteBuffer encode(List<MasterKey> keys) {
        KeyMessages.KeyStore.Builder m = KeyMessages.KeyStore.newBuilder();
        keys.forEach(key -> m.addKeys(key.toMessage()));
        return m.build().toByteString().asReadOnlyByteBuffer();
    }

    public static List<MasterKey> decodeKeys(ByteBuffer document) {
        return Messages.parse(KeyMessages.KeyStore.parser(), document).getKeysList().stream()
                .map(MasterKey::fromMessage)
                .toList();
    }

    /** Encodes the permitted users of each key as the stored document. */
    public static ByteBuffer encodeUsers(Map<UUID, KeyUsers> users) {
        KeyMessages.KeyUsers.Builder m = KeyMessages.KeyUsers.newBuilder();
        new TreeMap<>(users)
                .forEach((key, its) -> m.addKeysBuilder()
                        .setKey(IdCodec.encode(key))
                        .setScope(
                                switch (its.scope()) {
                                    case ANYBODY -> KeyMessages.KeyScope.ANYBODY;
                                    case EVERY_ACCOUNT -> KeyMessages.KeyScope.EVERY_ACCOUNT;
                                    case NAMED -> KeyMessages.KeyScope.NAMED_ACCOUNTS;
                                })
                        .addAllAccounts(its.accounts().stream()
                                .map(IdCodec::encode)
                                .sorted()
                                .toList()));
        return m.build().toByteString().asReadOnlyByteBuffer();
    }

    public static Map<UUID, KeyUsers> decodeUsers(ByteBuffer document) {
        Map<UUID, KeyUsers> users = new HashMap<>();
        for (KeyMessages.UsersOfKey m :
                Messages.parse(KeyMessages.KeyUsers.parser(), document).getKeysList()) {
            users.put(
                    IdCodec.uuid(m.getKey()),
                    new KeyUsers(
                            switch (m.getScope()) {
                                case ANYBODY -> KeyUsers.Scope.ANYBODY;
                                case EVERY_ACCOUNT -> KeyUsers.Scope.EVERY_ACCOUNT;
                                case NAMED_ACCOUNTS -> KeyUsers.Scope.NAMED;
                                case UNRECOGNIZED ->
                                    throw new IllegalArgumentException("unknown kind of users of a key");
                            },
                            m.getAccountsList().stream()
                                    .map(IdCodec::account)
                                    .collect(Collectors.toUnmodifiableSet())));
        }
        return Map.copyOf(users);
    }
}

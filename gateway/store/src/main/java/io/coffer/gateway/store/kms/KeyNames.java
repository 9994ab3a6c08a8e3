package io.coffer.gateway.store.kms;

import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the key that a request names, in each of Amazon's ways: its id, its alias, and the ARN of either.
 *
 * @see <a href="https://docs.aws.amazon.com/kms/latest/developerguide/concepts.html#key-id">KMS: key identifiers</a>
 */
final class KeyNames {
    static final String ALIAS = "alias/";

    private static final String ID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String ALIAS_NAME = ALIAS + "[a-zA-Z0-9/_-]{1,250}";
    private static final Pattern PLAIN = Pattern.compile(ID + "|" + ALIAS_NAME);
    private static final String KEY = "key/";

    /** With any region: a store may have one that isn't written like Amazon's. */
    private static final Pattern ARN =
            Pattern.compile("(?<prefix>arn:aws:kms:[^:]{0,128}:[0-9]{12}:)(" + KEY + ID + "|" + ALIAS_NAME + ")");

    private KeyNames() {}

    static boolean isAlias(String text) {
        return text.matches(ALIAS_NAME);
    }

    static List<String> all(MasterKey key) {
        return key.alias().isEmpty()
                ? List.of(key.arn(), key.id().toString())
                : List.of(key.arn(), key.id().toString(), key.alias(), key.arnPrefix() + key.alias());
    }

    /** KMS.NotFoundException. */
    static MasterKey find(List<MasterKey> keys, String named) throws RequestException {
        if (!PLAIN.matcher(named).matches() && !ARN.matcher(named).matches()) {
            throw new RequestException(RequestError.KMS_NOT_FOUND, "Invalid keyId '" + named + "'");
        }
        return lookUp(keys, named)
                .orElseThrow(() -> new RequestException(
                        RequestError.KMS_NOT_FOUND,
                        named.contains(ALIAS)
                                ? "Alias " + named + " is not found."
                                : "Key '" + named + "' does not exist"));
    }

    /** Empty when no key has the name. */
    static Optional<MasterKey> lookUp(List<MasterKey> keys, String named) {
        Matcher arn = ARN.matcher(named);
        boolean isArn = arn.matches();
        String prefix = isArn ? arn.group("prefix") : "";
        String plain = isArn ? named.substring(prefix.length()) : named;
        String id = isArn && plain.startsWith(KEY) ? plain.substring(KEY.length()) : plain;
        return keys.stream()
                .filter(key -> key.id().toString().equals(id)
                        || key.alias().equals(plain) && !key.alias().isEmpty())
                .filter(key -> key.arnPrefix().startsWith(prefix) && !BuiltInKey.isInternal(key))
                .findFirst();
    }

    /** The id at the end of a key's ARN, which is the same whatever region the configuration names. KMS.NotFoundException. */
    static UUID idIn(String arn) throws RequestException {
        try {
            return UUID.fromString(arn.substring(arn.lastIndexOf('/') + 1));
        } catch (IllegalArgumentException e) {
            throw new RequestException(RequestError.KMS_NOT_FOUND, "Invalid keyId '" + arn + "'");
        }
    }
}

package io.coffer.gateway.feature.health.window;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the response to unusual losses. It is not stored, but follows from the keys and the bucket.
 *
 * @param enabledKeys those among the actors that still work
 * @param rollback the last one in place, if it has followed the beginning of the losses
 * @param program that of a backup target in which a key has caused losses; otherwise empty
 * @param account the id of the owner of such a target; empty for the root account
 */
public record Response(
        List<String> enabledKeys, @Nullable Rollback rollback, State state, String program, String account) {
    static final Response NONE = new Response(List.of(), null, State.NEEDS_ROLLBACK, "", "");

    public enum State {
        NEEDS_ROLLBACK,

        /** A return to the moment before the losses may undo a repair and the writes since then, or keep the harm of earlier losses. */
        NEEDS_MOMENT,

        RESTORED
    }

    static Response read(
            MetadataService metadata,
            BucketService buckets,
            Incident.Losses losses,
            WindowsReply.BucketWindow window,
            State state)
            throws RefusedException, RequestException {
        Bucket bucket = window.bucket();
        List<String> enabled = new ArrayList<>();
        for (String key : losses.accessKeys()) {
            if (isEnabled(metadata, key)) {
                enabled.add(key);
            }
        }
        BucketDocumentReply target = bucket.isLive()
                        && KnownTarget.isTarget(bucket)
                        && !losses.accessKeys().isEmpty()
                ? buckets.stored(bucket, DocumentKind.BACKUP_TARGET)
                : null;
        Rollback last = window.state().rollback();
        Rollback later = last != null && last.progress().undoMicros() > losses.beforeMicros() ? last : null;
        return new Response(
                enabled,
                later,
                state,
                target == null ? "" : KnownTarget.decode(target.content()).program(),
                target == null ? "" : otherOwner(metadata, bucket));
    }

    public boolean isRestored() {
        return state == State.RESTORED;
    }

    private static String otherOwner(MetadataService metadata, Bucket bucket)
            throws RefusedException, RequestException {
        Account owner =
                metadata.query(new AccountQuery.GetAccount(bucket.owner())).account();
        return owner.tenant().isEmpty() && owner.name().equals("root")
                ? ""
                : owner.id().value();
    }

    static boolean isEnabled(MetadataService metadata, String accessKey) throws RefusedException, RequestException {
        return metadata.queryIfPresent(new IdentityQuery.ResolveKey(accessKey), Refusal.NO_SUCH_ACCESS_KEY)
                .map(found -> found.key())
                .filter(AccessKey::enabled)
                .isPresent();
    }
}

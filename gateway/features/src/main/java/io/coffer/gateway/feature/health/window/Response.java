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
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state of the response to unusual losses. It is not stored, but follows from the keys and the bucket.
 *
 * @param enabledKeys those among the actors that still work
 * @param rollback the last one, if it has changed the bucket after the losses began
 * @param isRestored whether that rollback has undone all the losses
 * @param rolledBackMicros the moment of a complete rollback that has followed or caused the losses, if nothing was lost since; otherwise 0
 * @param undoesRollback whether a return to the moment before the losses would undo a rollback, which may have been the response to an attack, or the writes since
 * @param program that of a backup target in which a key has caused losses; otherwise empty
 * @param account the id of the owner of such a target; empty for the root account
 */
public record Response(
        List<String> enabledKeys,
        @Nullable Rollback rollback,
        boolean isRestored,
        long rolledBackMicros,
        boolean undoesRollback,
        String program,
        String account) {
    static final Response NONE = new Response(List.of(), null, false, 0, false, "", "");

    /** The subject of the alarm gives the moment only to the minute. */
    private static final long NEAR_MICROS = TimeUnit.MINUTES.toMicros(1);

    static Response read(
            MetadataService metadata, BucketService buckets, Incident.Losses losses, WindowsReply.BucketWindow window)
            throws RefusedException, RequestException {
        Bucket bucket = window.bucket();
        List<String> enabled = new ArrayList<>();
        for (String key : losses.accessKeys()) {
            if (isEnabled(metadata, key)) {
                enabled.add(key);
            }
        }
        Rollback rollback = window.state().rollbackAfter(losses.beforeMicros());
        BucketDocumentReply target = bucket.isLive()
                        && KnownTarget.isTarget(bucket)
                        && !losses.accessKeys().isEmpty()
                ? buckets.stored(bucket, DocumentKind.BACKUP_TARGET)
                : null;
        Rollback last = lastRollback(window, losses);
        long rolledBack = last != null
                        && bucket.isLive()
                        && isComplete(last)
                        && !hasLostSince(new RecoveryWindows(metadata, buckets), bucket, last, losses)
                ? last.order().momentMicros()
                : 0;
        boolean isRestored = rollback != null && rolledBack != 0 && isNear(rolledBack, losses);
        boolean wentFurther =
                last != null && last.order().prefix().isEmpty() && last.order().momentMicros() < losses.beforeMicros();
        boolean isRepeated =
                last != null && isComplete(last) && isNear(last.order().momentMicros(), losses);
        return new Response(
                enabled,
                rollback,
                isRestored,
                rolledBack,
                !isRestored && (wentFurther || isRepeated || losses.beginWithRollback()),
                target == null ? "" : KnownTarget.decode(target.content()).program(),
                target == null ? "" : otherOwner(metadata, bucket));
    }

    /** The last one in place, if it has followed or caused the losses. A repeated one counts although it changes nothing. */
    private static @Nullable Rollback lastRollback(WindowsReply.BucketWindow window, Incident.Losses losses) {
        Rollback last = window.state().rollback();
        long after = losses.beginWithRollback() ? 0 : losses.beforeMicros();
        return last != null && last.progress().undoMicros() > after ? last : null;
    }

    private static String otherOwner(MetadataService metadata, Bucket bucket)
            throws RefusedException, RequestException {
        Account owner =
                metadata.query(new AccountQuery.GetAccount(bucket.owner())).account();
        return owner.tenant().isEmpty() && owner.name().equals("root")
                ? ""
                : owner.id().value();
    }

    private static boolean isEnabled(MetadataService metadata, String accessKey)
            throws RefusedException, RequestException {
        try {
            AccessKey key =
                    metadata.query(new IdentityQuery.ResolveKey(accessKey)).key();
            return key != null && key.enabled();
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_ACCESS_KEY) {
                throw e;
            }
            return false;
        }
    }

    /** A thief can roll back too, so a rollback to another moment does not count. */
    private static boolean isNear(long momentMicros, Incident.Losses losses) {
        long early = losses.beforeMicros() - momentMicros;
        return early >= 0 && early < NEAR_MICROS;
    }

    private static boolean isComplete(Rollback rollback) {
        return rollback.state() == Rollback.State.DONE
                && rollback.order().prefix().isEmpty()
                && rollback.progress().failed().count()
                                + rollback.progress().overtaken().count()
                        == 0;
    }

    /** Whether the losses went on after the rollback began, apart from its own. */
    private static boolean hasLostSince(
            RecoveryWindows windows, Bucket bucket, Rollback rollback, Incident.Losses losses) {
        long began = rollback.progress().undoMicros();
        try {
            return losses.lastMicros() > began
                    && windows
                            .activity(
                                    bucket,
                                    TimeUnit.MICROSECONDS.toMinutes(began),
                                    TimeUnit.MICROSECONDS.toMinutes(losses.lastMicros()) + 1,
                                    1)
                            .stream()
                            .anyMatch(one -> one.losses() > 0
                                    && one.lastLossMicros() > began
                                    && !one.actor().equals(BucketActivity.ROLLBACK));
        } catch (RefusedException | RequestException _) {
            // The alarm must not depend on the groups of the bucket's partitions.
            return true;
        }
    }
}

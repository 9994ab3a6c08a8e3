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
 * @param rollback the last one in place, if it has followed the beginning of the losses
 * @param program that of a backup target in which a key has caused losses; otherwise empty
 * @param account the id of the owner of such a target; empty for the root account
 */
public record Response(
        List<String> enabledKeys, @Nullable Rollback rollback, State state, String program, String account) {
    static final Response NONE = new Response(List.of(), null, State.NEEDS_ROLLBACK, "", "");

    public enum State {
        NEEDS_ROLLBACK,

        /** A return to the moment before the losses would undo a rollback, or the writes since one. Only the operator knows whose rollback that was. */
        NEEDS_MOMENT,

        RESTORED
    }

    /** The subject of the alarm gives the moment only to the minute. */
    private static final long NEAR_MICROS = TimeUnit.MINUTES.toMicros(1);

    /** @param chosenMicros the operator's choice of the moment to return to; null for the one before the losses */
    static Response read(
            MetadataService metadata,
            BucketService buckets,
            Incident.Losses losses,
            WindowsReply.BucketWindow window,
            @Nullable Long chosenMicros)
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
        Rollback wanted = chosenMicros == null ? near(later, losses) : to(last, chosenMicros);
        State state;
        if (wanted != null
                && bucket.isLive()
                && isComplete(wanted)
                && !hasLostSince(new RecoveryWindows(metadata, buckets), bucket, wanted, losses)) {
            state = State.RESTORED;
        } else {
            state = chosenMicros == null && isInDoubt(later, losses) ? State.NEEDS_MOMENT : State.NEEDS_ROLLBACK;
        }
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

    /** The rollback of a part decides nothing, and an unfinished one to the moment before the losses may be repeated. */
    private static boolean isInDoubt(@Nullable Rollback later, Incident.Losses losses) {
        if (later == null || !later.order().prefix().isEmpty()) {
            return losses.beginWithRollback();
        }
        return isComplete(later) || later.order().momentMicros() != losses.beforeMicros();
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
    private static @Nullable Rollback near(@Nullable Rollback rollback, Incident.Losses losses) {
        long early =
                rollback == null ? -1 : losses.beforeMicros() - rollback.order().momentMicros();
        return early >= 0 && early < NEAR_MICROS ? rollback : null;
    }

    private static @Nullable Rollback to(@Nullable Rollback rollback, long momentMicros) {
        return rollback != null && rollback.order().momentMicros() == momentMicros ? rollback : null;
    }

    private static boolean isComplete(Rollback rollback) {
        return rollback.state() == Rollback.State.DONE
                && rollback.order().isInPlace()
                && rollback.order().prefix().isEmpty()
                && rollback.progress().failed().count()
                                + rollback.progress().overtaken().count()
                        == 0;
    }

    /** Whether the losses went on after the rollback began, apart from its own. */
    private static boolean hasLostSince(
            RecoveryWindows windows, Bucket bucket, Rollback rollback, Incident.Losses losses) {
        long began = rollback.progress().undoMicros();
        long from = TimeUnit.MICROSECONDS.toMinutes(began);
        long to = TimeUnit.MICROSECONDS.toMinutes(losses.lastMicros()) + 1;
        try {
            return losses.lastMicros() > began
                    && windows.activity(bucket, from, to, to - from).stream()
                            .anyMatch(one -> one.losses() > 0
                                    && one.lastLossMicros() > began
                                    && !one.actor().equals(BucketActivity.ROLLBACK));
        } catch (RefusedException | RequestException _) {
            // The alarm must not depend on the groups of the bucket's partitions.
            return true;
        }
    }
}

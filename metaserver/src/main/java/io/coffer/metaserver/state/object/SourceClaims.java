package io.coffer.metaserver.state.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.SplitMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the sources of renames between partitions for their second steps. A reservation keeps other renames away, so that only one of them wins. It
 * outlasts its source, as the proof that no other rename has taken that source. A claim keeps every command away, so that no other write uses the room of an
 * uncharged rename's source. Both last for a few commits, so a group has one row for each kind, and only that of the claims is read by every command.
 */
public final class SourceClaims {
    /** After this time the gateway counts as failed. */
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    private static final Table<List<Claim>> TABLE = Table.ofMessages(
            Family.META,
            SplitMessages.SourceClaimsRow.parser(),
            claims -> SplitMessages.SourceClaimsRow.newBuilder()
                    .addAllClaims(Messages.map(claims, Claim::toMessage))
                    .build(),
            row -> Messages.map(row.getClaimsList(), Claim::fromMessage));

    private static final byte[] CLAIMS = Keys.utf8("source_claims");
    private static final byte[] RESERVATIONS = Keys.utf8("source_reservations");

    private SourceClaims() {}

    /**
     * A claim or a reservation.
     *
     * @param key the new key of the rename
     * @param token identifies the client's request in a reservation; 0 for none
     */
    public record Claim(BucketId bucket, String source, long version, String key, long untilMillis, long token) {
        private boolean isOf(ObjectCommand.RenameObject rename) {
            return hasSourceOf(rename) && key.equals(rename.key());
        }

        private boolean hasSourceOf(ObjectCommand.RenameObject rename) {
            return bucket.equals(rename.partition().bucket())
                    && source.equals(rename.source())
                    && version == versionOf(rename);
        }

        private boolean hasItsSource(Transaction tx) {
            StoredVersion current = new VersionReader(tx, bucket, Keys.utf8(source)).current();
            return current != null && current.sequence() == version;
        }

        private SplitMessages.SourceClaim toMessage() {
            return SplitMessages.SourceClaim.newBuilder()
                    .setBucket(bucket.value())
                    .setSource(source)
                    .setVersion(version)
                    .setKey(key)
                    .setUntilMillis(untilMillis)
                    .setToken(token)
                    .build();
        }

        private static Claim fromMessage(SplitMessages.SourceClaim m) {
            return new Claim(
                    new BucketId(m.getBucket()),
                    m.getSource(),
                    m.getVersion(),
                    m.getKey(),
                    m.getUntilMillis(),
                    m.getToken());
        }
    }

    static Reply claim(Transaction tx, Stamp stamp, ObjectCommand.RenameObject c) throws RefusedException {
        return add(tx, stamp, CLAIMS, c, 0);
    }

    static Reply reserve(Transaction tx, Stamp stamp, ObjectCommand.RenameObject c) throws RefusedException {
        return add(tx, stamp, RESERVATIONS, c, c.token() == null ? 0 : c.token().high());
    }

    private static Reply add(Transaction tx, Stamp stamp, byte[] row, ObjectCommand.RenameObject c, long token)
            throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.source());
        Claim claim = new Claim(
                scope.bucket(), c.source(), versionOf(c), c.key(), stamp.nowMillis() + LIFETIME.toMillis(), token);
        if (!claim.hasItsSource(tx)) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }

        List<Claim> claims = new ArrayList<>(inForce(tx, stamp, row));
        // A client that repeats its request after the failure of a gateway does not wait for itself.
        claims.removeIf(other -> token != 0 && other.token() == token && other.isOf(c));
        if (claims.stream().anyMatch(other -> other.hasSourceOf(c))) {
            throw new RefusedException(Refusal.SPLITTING);
        }
        claims.add(claim);
        tx.put(TABLE, row, claims);
        return Reply.DONE;
    }

    /** Refuses a rename within the partition with SPLITTING while another rename has reserved its source. */
    static void requireUnreserved(PartitionScope scope, String source) throws RefusedException {
        if (inForce(scope.tx(), scope.stamp(), RESERVATIONS).stream()
                .anyMatch(other -> other.bucket().equals(scope.bucket())
                        && other.source().equals(source)
                        && other.hasItsSource(scope.tx()))) {
            throw new RefusedException(Refusal.SPLITTING);
        }
    }

    /**
     * Lets a rename finish if it still has its reservation, or if its source is current and free. SPLITTING while another rename may yet take the
     * source, and SOURCE_CHANGED if one may have taken it.
     */
    static void requireWinner(PartitionScope scope, ObjectCommand.RenameObject c, boolean sourceIsCurrent)
            throws RefusedException {
        boolean wins = inForce(scope.tx(), scope.stamp(), RESERVATIONS).stream()
                .filter(reservation -> reservation.hasSourceOf(c))
                .findAny()
                .map(reservation -> reservation.isOf(c))
                .orElse(sourceIsCurrent);
        if (!wins) {
            throw new RefusedException(sourceIsCurrent ? Refusal.SPLITTING : Refusal.SOURCE_CHANGED);
        }
    }

    static Reply release(PartitionScope scope, ObjectCommand.RenameObject c) {
        Transaction tx = scope.tx();
        for (byte[] row : List.of(CLAIMS, RESERVATIONS)) {
            List<Claim> left = inForce(tx, scope.stamp(), row).stream()
                    .filter(claim -> !claim.isOf(c))
                    .toList();
            if (!left.isEmpty()) {
                tx.put(TABLE, row, left);
            } else if (tx.get(TABLE, row) != null) {
                tx.delete(TABLE, row);
            }
        }
        return Reply.DONE;
    }

    /** The claims that have not expired, and whose sources this group has. */
    public static List<Claim> inForce(Transaction tx, Stamp stamp) {
        return inForce(tx, stamp, CLAIMS);
    }

    private static List<Claim> inForce(Transaction tx, Stamp stamp, byte[] row) {
        List<Claim> claims = tx.get(TABLE, row);
        return claims == null
                ? List.of()
                : claims.stream()
                        .filter(claim -> claim.untilMillis() > stamp.nowMillis())
                        .filter(claim -> Arrays.equals(row, RESERVATIONS) || claim.hasItsSource(tx))
                        .toList();
    }

    /** Refuses a command with SPLITTING if it has removed the source of one of these claims without ending the claim. */
    public static void requireKept(Transaction tx, List<Claim> before) throws RefusedException {
        for (Claim claim : before) {
            if (!claim.hasItsSource(tx)
                    && Objects.requireNonNullElse(tx.get(TABLE, CLAIMS), List.of())
                            .contains(claim)) {
                throw new RefusedException(Refusal.SPLITTING);
            }
        }
    }

    private static long versionOf(ObjectCommand.RenameObject rename) {
        return rename.sourceVersion() == null ? 0 : rename.sourceVersion().sequence();
    }
}

package io.coffer.common.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.proto.backup.BackupMessages;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Lists of pieces that no later backup may use: they are damaged, or about to be deleted.
 *
 * <p>A process that deletes pieces withdraws them first, and then looks for new closing records. A process that writes
 * a closing record looks for withdrawals before and after. So at least one of two notices the other, although neither
 * waits.
 */
final class Withdrawals {
    private static final String DIRECTORY = "withdrawn";
    private static final int NAME_BYTES = 16;

    private final SealedTarget target;
    private final Environment environment;

    Withdrawals(SealedTarget target, Environment environment) {
        this.target = target;
        this.environment = environment;
    }

    void add(Collection<String> pieces) throws IOException {
        target.put(
                DIRECTORY + '/' + environment.randomHex(NAME_BYTES),
                BackupMessages.Withdrawal.newBuilder()
                        .setPieces(PieceNames.pack(pieces))
                        .build()
                        .toByteArray());
    }

    /** All that are withdrawn. */
    Set<String> pieces() throws IOException {
        Set<String> pieces = new HashSet<>();
        for (String list : target.list(DIRECTORY)) {
            pieces.addAll(read(list));
        }
        return pieces;
    }

    /** Forgets the lists of which no piece is left. */
    void forget(Set<String> stored) throws IOException {
        for (String list : target.list(DIRECTORY)) {
            if (read(list).stream().noneMatch(stored::contains)) {
                target.delete(List.of(DIRECTORY + '/' + list));
            }
        }
    }

    private List<String> read(String list) throws IOException {
        try {
            return PieceNames.unpack(BackupMessages.Withdrawal.parseFrom(target.get(DIRECTORY + '/' + list))
                    .getPieces());
        } catch (InvalidProtocolBufferException e) {
            throw new DamagedException(DIRECTORY + '/' + list + " is damaged");
        }
    }
}

package io.coffer.metaserver.rules;

import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/** The commands of the encryption of old objects, aimed at the runs that a rewrite would move. */
final class PlaintextCommands {
    private PlaintextCommands() {}

    static PlaintextCommand<?> at(Class<?> type, String key, RewriteCommand.ReplaceRuns rewrite, Seal seal) {
        PartitionRef partition = rewrite.partition();
        List<RunReplacement> runs = rewrite.replacements();
        return Stream.<PlaintextCommand<?>>of(
                        new PlaintextCommand.EncryptInline(
                                partition,
                                runs.stream()
                                        .map(run -> new PlaintextCommand.SealedInline(
                                                run.position(), run.fingerprint(), ByteBuffer.allocate(17), seal))
                                        .toList()),
                        new PlaintextCommand.ConfirmEncryption(
                                partition,
                                runs.stream().map(RunReplacement::position).toList()),
                        new PlaintextCommand.AdvancePlaintextWalk(
                                partition.bucket(), key, 1, ByteBuffer.allocate(0), true, 0, ""),
                        new PlaintextCommand.DropPlaintextWalks(partition.bucket()),
                        new PlaintextCommand.BeginReencryption(1, List.of()))
                .filter(type::isInstance)
                .findFirst()
                .orElseThrow();
    }
}

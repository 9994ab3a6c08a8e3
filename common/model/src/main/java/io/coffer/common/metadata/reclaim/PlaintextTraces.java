package io.coffer.common.metadata.reclaim;

import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The progress in removing the deleted plaintext of earlier releases from everything that is copied to new drives: the named value {@link
 * ValueNames#PLAINTEXT_TRACES}, described in docs/internals/formats/drive-history.md. A store that has always encrypted has none.
 *
 * @param begunMillis a time at which every group had begun to encrypt; 0 before that
 * @param walkedMillis the {@link EncryptionProgress#finishedMillis} that the stages after the first rest on
 * @param goneMillis the time from which no plaintext can reach a new drive; 0 before {@link Stage#GONE}
 * @param purged the metaservers whose files hold no deleted plaintext
 */
public record PlaintextTraces(Stage stage, long begunMillis, long walkedMillis, long goneMillis, Set<NodeId> purged) {
    public static final PlaintextTraces NONE = new PlaintextTraces(Stage.OBJECTS, 0, 0, 0, Set.of());

    /** A pack that was being written when the encryption began is complete within this time. */
    private static final Duration PACKING_MARGIN = Duration.ofHours(1);

    private static final Pattern TEXT = Pattern.compile(
            "coffer-plaintext-traces: 1\nstage: (\\w+)\nbegun: (\\d+)\nwalked: (\\d+)\ngone: (\\d+)\npurged:(.*)\n");

    /** The places that may still have plaintext, in the order in which it leaves them. */
    public enum Stage {
        /** Objects and uploads on the drives. */
        OBJECTS,
        /** Replaced or deleted content that is kept for its readers, restored copies of remote plaintext, and packs that may have dead plaintext between their entries. */
        REFERENCES,
        /** The reclaim queues, in which extents wait for backups and for absent disks. */
        DELETIONS,
        /** Chunks that no metadata name. */
        ORPHANS,
        /** The files and checkpoints of the metadata. */
        METADATA,
        GONE
    }

    public PlaintextTraces {
        purged = Set.copyOf(purged);
    }

    public static <X extends Exception> NamedValue<PlaintextTraces, X> in(SystemGroupCalls<X> group) {
        return new NamedValue<>(
                group, ValueNames.PLAINTEXT_TRACES, NONE, PlaintextTraces::decode, PlaintextTraces::encode);
    }

    /** Whether the stages after the first are valid. They are not if plaintext is left, or if a late write has brought some since. */
    public boolean restsOn(EncryptionProgress progress) {
        return stage != Stage.OBJECTS && isWalked(progress) && progress.finishedMillis() == walkedMillis;
    }

    /** Whether no object has plaintext on the drives. That of a remote tier is encrypted on its way to them. */
    public static boolean isWalked(EncryptionProgress progress) {
        return progress.state() == EncryptionProgress.State.DONE;
    }

    /** Packs that were born before this time may have plaintext, and must be rewritten now. It is 0 in the other stages. */
    public long packsBeforeMillis() {
        return stage == Stage.REFERENCES ? Math.min(walkedMillis, begunMillis + PACKING_MARGIN.toMillis()) : 0;
    }

    /** Whether no row has plaintext any more, so that rewriting the files of the metadata removes the last of it. */
    public boolean awaitsPurges() {
        return stage.compareTo(Stage.REFERENCES) > 0 && stage != Stage.GONE;
    }

    public PlaintextTraces withPurged(NodeId node, boolean isPurged) {
        Set<NodeId> nodes = new HashSet<>(purged);
        if (isPurged) {
            nodes.add(node);
        } else {
            nodes.remove(node);
        }
        return new PlaintextTraces(stage, begunMillis, walkedMillis, goneMillis, nodes);
    }

    public ByteBuffer encode() {
        return StandardCharsets.US_ASCII.encode(
                "coffer-plaintext-traces: 1\nstage: " + stage + "\nbegun: " + begunMillis
                        + "\nwalked: " + walkedMillis + "\ngone: " + goneMillis + "\npurged:"
                        + purged.stream().map(node -> " " + node).sorted().collect(Collectors.joining()) + "\n");
    }

    /** A value of an unknown form proves nothing, so it is {@link #NONE}. */
    public static PlaintextTraces decode(ByteBuffer bytes) {
        Matcher text = TEXT.matcher(StandardCharsets.US_ASCII.decode(bytes.duplicate()));
        try {
            return !text.matches()
                    ? NONE
                    : new PlaintextTraces(
                            Stage.valueOf(text.group(1)),
                            Long.parseLong(text.group(2)),
                            Long.parseLong(text.group(3)),
                            Long.parseLong(text.group(4)),
                            Stream.of(text.group(5).split(" ", -1))
                                    .skip(1)
                                    .map(NodeId::parse)
                                    .collect(Collectors.toSet()));
        } catch (IllegalArgumentException _) {
            return NONE;
        }
    }
}

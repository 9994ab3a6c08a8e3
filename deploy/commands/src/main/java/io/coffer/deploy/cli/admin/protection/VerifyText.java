package io.coffer.deploy.cli.admin.protection;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.unit.DataSize;
import io.coffer.gateway.api.admin.verify.LostVolumeOperations.LostVersion;
import io.coffer.gateway.api.admin.verify.VerifyOperations.ListedObject;
import io.coffer.gateway.feature.verify.ChunkFault;
import io.coffer.gateway.feature.verify.ExtentHealth;
import io.coffer.gateway.feature.verify.Report.DiskFinding;
import io.coffer.gateway.feature.verify.Verdict;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import tools.jackson.databind.json.JsonMapper;

/** Formats the findings of a verification, one on each line. */
final class VerifyText {
    private VerifyText() {}

    /** One line for a version or part that is not whole. */
    static String object(ListedObject object) {
        ExtentHealth extent = object.worstExtent();
        int spare = extent.spare();
        StringJoiner reasons = new StringJoiner("; ");
        reasons.add(size(object.affectedBytes()) + " of " + size(object.size()) + " affected");
        if (!extent.problem().isEmpty()) {
            reasons.add(extent.problem());
        } else if (object.verdict() == Verdict.LOST) {
            reasons.add(extent.scheme() + " is " + count(-spare, "chunk") + " short, "
                    + (extent.mayReturn()
                            ? "but disks that are away may still have enough"
                            : "and no disk that is away could make up for that"));
        } else {
            reasons.add(extent.scheme()
                    + (spare == 0 ? " cannot lose another chunk" : " can lose " + count(spare, "more chunk")));
        }
        for (ChunkFault chunk : extent.chunks()) {
            String state = chunk.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            reasons.add("chunk " + chunk.index() + " " + state + " on "
                    + place(chunk.node(), chunk.path(), chunk.diskId()));
        }
        String suffix = suffix(object.versionId(), object.uploadId(), object.partNumber(), object.removed());
        return printable(
                "%-12s %s/%s%s: %s".formatted(object.verdict(), object.bucket(), object.key(), suffix, reasons));
    }

    /** One line for a version or part in a volume that is beyond repair. */
    static String lost(LostVersion object) {
        String suffix = suffix(object.versionId(), object.uploadId(), object.partNumber(), object.removed());
        return printable("%-8s volume %s: %s/%s%s"
                .formatted(object.state(), object.volumeId(), object.bucket(), object.key(), suffix));
    }

    /** The text after a key that identifies the version or the part. */
    private static String suffix(String version, String upload, int part, String removed) {
        if (!upload.isEmpty()) {
            return " (part " + part + " of upload " + upload + ")";
        }
        if (!removed.isEmpty()) {
            return " (" + (version.equals("null") ? "" : "version " + version + ", ")
                    + "kept by the recovery window since " + removed + ")";
        }
        return version.equals("null") ? "" : " (version " + version + ")";
    }

    /** One line for what was found on a disk. */
    static String disk(DiskFinding disk) {
        String chunks = count(disk.chunks(), "chunk") + " of " + size(disk.bytes());
        String what = switch (disk.kind()) {
            case UNNAMED -> chunks + " that no metadata name; see 'coffer admin orphan list'";
            case YOUNG -> chunks + " that no metadata name yet; uploads may be under way";
            case MISPLACED -> chunks + " of volumes that have no such member here; repair removes them after a move";
            case UNLISTED -> "no answer, so its chunks were not compared with the metadata";
        };
        return printable("%-12s %s: %s".formatted(disk.kind(), place(disk.node(), disk.path(), disk.diskId()), what));
    }

    private static String place(String node, String path, String diskId) {
        return node + ":" + (path.isEmpty() ? diskId : path);
    }

    /** One line for {@code --json}: an object whose only member is named after the kind of the value. */
    static String jsonLine(String kind, Object value) {
        return JsonMapper.shared().writeValueAsString(Map.of(kind, value));
    }

    static String size(long bytes) {
        return DataSize.ofBytes(bytes).rounded();
    }

    /** Escapes what would move a terminal's cursor, end the line or be invisible, and the backslash, so that every key reads differently. */
    static String printable(String text) {
        StringBuilder out = new StringBuilder();
        text.codePoints().forEach(c -> {
            switch (Character.getType(c)) {
                case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                    out.append("\\u{").append(Integer.toHexString(c)).append('}');
                default -> out.append(c == '\\' ? "\\\\" : Character.toString(c));
            }
        });
        return out.toString();
    }
}

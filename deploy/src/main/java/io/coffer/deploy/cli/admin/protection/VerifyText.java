package io.coffer.deploy.cli.admin.protection;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.unit.DataSize;
import java.util.Locale;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;

/** The findings of a verification as lines for people. */
final class VerifyText {
    private VerifyText() {}

    /** One line for a version or part that is not whole. */
    static String object(JsonNode object) {
        JsonNode extent = object.path("worstExtent");
        String verdict = object.path("verdict").asString("");
        int spare = extent.path("spare").asInt(0);
        StringJoiner reasons = new StringJoiner("; ");
        reasons.add(size(object.path("affectedBytes").asLong(0)) + " of "
                + size(object.path("size").asLong(0)) + " affected");
        String problem = extent.path("problem").asString("");
        if (!problem.isEmpty()) {
            reasons.add(problem);
        } else if (verdict.equals("LOST")) {
            reasons.add(extent.path("scheme").asString("") + " is " + count(-spare, "chunk") + " short, "
                    + (extent.path("mayReturn").asBoolean(false)
                            ? "but disks that are away may still have enough"
                            : "and no disk that is away could make up for that"));
        } else {
            reasons.add(extent.path("scheme").asString("")
                    + (spare == 0 ? " bears no further loss" : " can lose " + count(spare, "more chunk")));
        }
        for (JsonNode chunk : extent.path("chunks")) {
            reasons.add(
                    "chunk " + chunk.path("index").asInt(0) + " " + words(chunk.path("state")) + " on " + place(chunk));
        }
        return printable("%-12s %s: %s".formatted(verdict, name(object), reasons));
    }

    /** The bucket and key of a listed object, with its version or part. */
    static String name(JsonNode object) {
        return object.path("bucket").asString("") + "/" + object.path("key").asString("") + which(object);
    }

    private static String which(JsonNode object) {
        String upload = object.path("uploadId").asString("");
        String version = object.path("versionId").asString("");
        if (!upload.isEmpty()) {
            return " (part " + object.path("partNumber").asInt(0) + " of upload " + upload + ")";
        }
        String removed = object.path("removed").asString("");
        if (!removed.isEmpty()) {
            return " (" + (version.equals("null") ? "" : "version " + version + ", ")
                    + "kept by the recovery window since " + removed + ")";
        }
        return version.equals("null") ? "" : " (version " + version + ")";
    }

    /** One line for what was found on a disk. */
    static String disk(JsonNode disk) {
        String kind = disk.path("kind").asString("");
        String chunks = count(disk.path("chunks").asLong(0), "chunk") + " of "
                + size(disk.path("bytes").asLong(0));
        String what = switch (kind) {
            case "UNNAMED" -> chunks + " that no metadata name; see 'coffer admin orphan list'";
            case "YOUNG" -> chunks + " that no metadata name yet; uploads may be under way";
            case "MISPLACED" -> chunks + " of volumes that have no such member here; repair removes them after a move";
            case "UNLISTED" -> "no answer, so its chunks were not compared with the metadata";
            default -> chunks;
        };
        return printable("%-12s %s: %s".formatted(kind, place(disk), what));
    }

    private static String place(JsonNode onDisk) {
        String path = onDisk.path("path").asString("");
        return onDisk.path("node").asString("") + ":"
                + (path.isEmpty() ? onDisk.path("diskId").asString("") : path);
    }

    private static String words(JsonNode constant) {
        return constant.asString("").toLowerCase(Locale.ROOT).replace('_', ' ');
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

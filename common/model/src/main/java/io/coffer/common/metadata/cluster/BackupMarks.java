package io.coffer.common.metadata.cluster;

import io.coffer.common.id.GroupId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The time of each bucket group's reclaim queue before a backup copied the group. The backup names no extent that came due earlier, so all later ones
 * are kept for it. It is a named value of the system group, described in docs/internals/formats/backup-notes.md.
 *
 * @param finished the marks of the newest complete backup; empty if there is none
 * @param begun the marks of a later backup that is running or has failed; empty if there is none
 */
public record BackupMarks(Map<GroupId, Long> finished, Map<GroupId, Long> begun) {

    public static final BackupMarks NONE = new BackupMarks(Map.of(), Map.of());

    private static final String HEAD = "coffer-backup-marks: 1\nfinished:";
    private static final String BEGUN = "\nbegun:";
    private static final String MARKS = "((?: \\d{1,9}=\\d{1,18})*+)";
    private static final Pattern FORM = Pattern.compile(HEAD + MARKS + BEGUN + MARKS + "\n");
    private static final Pattern MARK = Pattern.compile("(\\d+)=(\\d+)");

    /** The most groups that have a mark. Their marks fill a sixth of a named value. */
    private static final int MAX_GROUPS = 1000;

    public BackupMarks {
        finished = Map.copyOf(finished);
        begun = Map.copyOf(begun);
    }

    /** Leaves out the latest marks of forked groups if there are too many. Those groups then use an earlier mark, which only keeps more. */
    public static Map<GroupId, Long> bounded(Map<GroupId, Long> marks) {
        return marks.entrySet().stream()
                .sorted(Comparator.comparing(
                                (Map.Entry<GroupId, Long> mark) -> mark.getKey().isForked())
                        .thenComparing(Map.Entry::getValue))
                .limit(MAX_GROUPS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The value after a backup with these marks has begun. */
    public BackupMarks begin(Map<GroupId, Long> marks) {
        return new BackupMarks(finished, marks);
    }

    /** The value after the backup with these marks is complete. Another one may have begun meanwhile. */
    public BackupMarks finish(Map<GroupId, Long> marks) {
        return new BackupMarks(marks, begun.equals(marks) ? Map.of() : begun);
    }

    /** The group's earliest mark that is later than {@code afterMillis}. A group that was forked after a backup began has the marks of all others. */
    public OptionalLong earliest(GroupId group, long afterMillis) {
        return List.of(finished, begun).stream()
                .flatMap(marks -> group.isForked() && !marks.containsKey(group)
                        ? marks.values().stream()
                        : Stream.ofNullable(marks.get(group)))
                .mapToLong(Long::longValue)
                .filter(mark -> mark > afterMillis)
                .min();
    }

    public ByteBuffer encode() {
        return StandardCharsets.US_ASCII.encode(HEAD + print(finished) + BEGUN + print(begun) + "\n");
    }

    private static String print(Map<GroupId, Long> marks) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(marks)
                .forEach((group, mark) ->
                        text.append(' ').append(group.value()).append('=').append(mark));
        return text.toString();
    }

    /** @throws IllegalArgumentException if the text is of a newer release, or damaged */
    public static BackupMarks decode(ByteBuffer value) {
        Matcher matcher = FORM.matcher(StandardCharsets.US_ASCII.decode(value.duplicate()));
        if (!matcher.matches()) {
            throw new IllegalArgumentException("the marks of backups are damaged, or were written by a newer release");
        }
        return new BackupMarks(parse(matcher.group(1)), parse(matcher.group(2)));
    }

    private static Map<GroupId, Long> parse(String marks) {
        Map<GroupId, Long> parsed = new HashMap<>();
        MARK.matcher(marks)
                .results()
                .forEach(mark ->
                        parsed.put(new GroupId(Integer.parseInt(mark.group(1))), Long.parseLong(mark.group(2))));
        return parsed;
    }
}

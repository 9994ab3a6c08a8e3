package io.coffer.gateway.core.audit;

import io.coffer.common.checksum.ChecksumAlgorithm;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Numbers the records of one series, and links each to the one before by its hash, as docs/operate/audit.md describes. All destinations get the same
 * lines, so their copies can be compared. Each start begins a new chain, because a crash may have left the files behind the other copies. Thread-safe.
 */
final class Chain {
    /** The end of a line. The members before the hash are absent from a record that only one destination gets. */
    private static final Pattern END =
            Pattern.compile("(?:,\"chain\":\"(?<chain>[0-9a-f]{16})\",\"sequence\":(?<sequence>[1-9][0-9]{0,17})"
                    + "(?:,\"follows\":\"(?<follows>[0-9a-f]{16})/(?<last>[1-9][0-9]{0,17})\")?"
                    + "(?:,\"previous\":\"(?<previous>[0-9a-f]{32})\")?)?"
                    + "(?<unhashed>,\"hash\":\"(?<hash>[0-9a-f]{32})\"})$");

    private static final int MAX_END = 256;
    private static final int HASH_BYTES = 16;

    private final String id;
    private long sequence;
    private String follows = "";
    private String previous = "";

    /** @param earlier the last lines that the process wrote before its start, as far as they are known */
    Chain(long id, List<String> earlier) {
        this.id = HexFormat.of().toHexDigits(id);
        for (String line : earlier.reversed()) {
            Matcher end = endOf(line);
            if (end.find() && end.group("chain") != null) {
                follows = end.group("chain") + '/' + end.group("sequence");
                previous = end.group("hash");
                break;
            }
        }
    }

    /** A matcher that finds the {@link #END}. */
    static Matcher endOf(String line) {
        return END.matcher(line).region(Math.max(0, line.length() - MAX_END), line.length());
    }

    /** Returns the records of one event with consecutive numbers. */
    synchronized List<byte[]> link(List<byte[]> lines) {
        List<byte[]> linked = new ArrayList<>();
        for (byte[] line : lines) {
            String text = opened(line) + member("chain", id) + ",\"sequence\":" + ++sequence
                    + member("follows", follows) + member("previous", previous);
            follows = "";
            previous = hash(text);
            linked.add(closed(text, previous));
        }
        return linked;
    }

    /** Adds only a hash, to a record that the other destinations would miss in a chain. */
    static byte[] alone(byte[] line) {
        String text = opened(line);
        return closed(text, hash(text));
    }

    static String hash(String text) {
        return HexFormat.of()
                .formatHex(ChecksumAlgorithm.SHA256.digest(text.getBytes(StandardCharsets.UTF_8)), 0, HASH_BYTES);
    }

    private static String opened(byte[] line) {
        return new String(line, 0, line.length - "}\n".length(), StandardCharsets.UTF_8);
    }

    private static byte[] closed(String text, String hash) {
        return (text + member("hash", hash) + "}\n").getBytes(StandardCharsets.UTF_8);
    }

    private static String member(String name, String value) {
        return value.isEmpty() ? "" : ",\"" + name + "\":\"" + value + '"';
    }
}

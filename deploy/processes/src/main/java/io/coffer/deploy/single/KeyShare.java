package io.coffer.deploy.single;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coffer.common.io.Buffers;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * One place's share of the cluster key. It reveals nothing alone, and opens the key together with any other share of its generation. See
 * docs/internals/formats/key-shares.md.
 *
 * @param fingerprint that of the version of the cluster key that seals
 * @param directories the paths of the store's directories that got a share of this generation
 * @param system the path of the system place if that got one too, or else empty
 * @param own the random key of this place
 * @param sealed the cluster key, sealed under the key of each other place
 */
record KeyShare(
        long generation,
        String fingerprint,
        List<String> directories,
        String system,
        ClusterKey own,
        List<ByteBuffer> sealed) {
    private static final String FILE_PREFIX = ClusterKey.FILE + ".share-";
    private static final Pattern FILE = Pattern.compile(Pattern.quote(FILE_PREFIX) + "(\\d{1,18})");
    private static final String OWNER = "key-share";
    private static final String HEAD = "coffer-key-share: 1\n";

    /** Makes a new generation with one share for each of so many places. */
    static List<KeyShare> split(
            ClusterKey key, long generation, int places, List<String> directories, String system, SecureRandom random) {
        List<ClusterKey> keys =
                Stream.generate(() -> ClusterKey.make(random)).limit(places).toList();
        List<ByteBuffer> sealed = keys.stream()
                .map(one -> one.sealer(random).seal(OWNER, key.bytes()))
                .toList();
        String fingerprint = KeyVersions.fingerprint(key);
        return IntStream.range(0, places)
                .mapToObj(place -> new KeyShare(
                        generation,
                        fingerprint,
                        directories,
                        system,
                        keys.get(place),
                        IntStream.range(0, places)
                                .filter(other -> other != place)
                                .mapToObj(sealed::get)
                                .toList()))
                .toList();
    }

    /** The cluster key, if the two shares were made together for different places. */
    Optional<ClusterKey> openWith(KeyShare other) {
        Sealer sealer = other.own.sealer(new SecureRandom());
        for (ByteBuffer one : sealed) {
            try {
                return Optional.of(ClusterKey.of(sealer.open(OWNER, one)));
            } catch (GeneralSecurityException _) {
                // This entry is sealed for another place.
            }
        }
        return Optional.empty();
    }

    static String fileOf(long generation) {
        return FILE_PREFIX + generation;
    }

    /** The generation in the name of a share's file; 0 for any other name. */
    static long generationOf(String file) {
        Matcher name = FILE.matcher(file);
        return name.matches() ? Long.parseLong(name.group(1)) : 0;
    }

    byte[] encode() {
        Base64.Encoder base64 = Base64.getEncoder();
        StringBuilder text = new StringBuilder(HEAD)
                .append(line("generation", Long.toString(generation)))
                .append(line("fingerprint", fingerprint));
        directories.forEach(path -> text.append(line("directory", path)));
        text.append(line("system", system)).append(line("own", base64.encodeToString(own.bytes())));
        sealed.forEach(one -> text.append(line("sealed", base64.encodeToString(Buffers.bytes(one.duplicate())))));
        return withChecksum(text.toString()).getBytes(UTF_8);
    }

    private static String line(String name, String value) {
        return name + ": " + value.replaceAll("\\R", " ") + "\n";
    }

    private static String withChecksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(UTF_8));
        return text + line("checksum", "%08x".formatted(checksum.getValue()));
    }

    /** Empty if the content is damaged. */
    static Optional<KeyShare> decode(byte[] content) {
        String text = new String(content, UTF_8);
        int end = text.lastIndexOf("checksum: ");
        if (!text.startsWith(HEAD) || end < 0 || !text.equals(withChecksum(text.substring(0, end)))) {
            return Optional.empty();
        }
        Base64.Decoder base64 = Base64.getDecoder();
        return Optional.of(new KeyShare(
                Long.parseLong(values(text, "generation").getFirst()),
                values(text, "fingerprint").getFirst(),
                values(text, "directory"),
                values(text, "system").getFirst(),
                ClusterKey.of(base64.decode(values(text, "own").getFirst())),
                values(text, "sealed").stream()
                        .map(one -> ByteBuffer.wrap(base64.decode(one)))
                        .toList()));
    }

    private static List<String> values(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .toList();
    }
}

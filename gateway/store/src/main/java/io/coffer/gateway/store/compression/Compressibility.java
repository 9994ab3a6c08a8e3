package io.coffer.gateway.store.compression;

import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

/** Decides before a write whether its bytes are tried at all. Those that their content headers show to be compressed already are not. */
public final class Compressibility {
    private static final Set<String> ENCODINGS =
            Set.of("br", "compress", "deflate", "gzip", "x-compress", "x-gzip", "zstd");

    /** Besides these, all types of {@code video/}. */
    private static final Set<String> TYPES = Set.of(
            "application/gzip",
            "application/vnd.rar",
            "application/x-7z-compressed",
            "application/x-bzip2",
            "application/x-gzip",
            "application/x-xz",
            "application/zip",
            "application/zstd",
            "audio/aac",
            "audio/flac",
            "audio/mp4",
            "audio/mpeg",
            "audio/ogg",
            "audio/webm",
            "font/woff",
            "font/woff2",
            "image/avif",
            "image/gif",
            "image/heic",
            "image/jpeg",
            "image/png",
            "image/webp");

    private Compressibility() {}

    /**
     * Whether to try compressing bytes of an object with these attributes.
     *
     * @param switches those of the bucket that is written to
     */
    public static boolean isWorthTrying(Switches switches, ObjectAttributes attributes) {
        return switches.get(Switch.COMPRESSION) == Choices.Compression.ZSTD && !isCompressedAlready(attributes);
    }

    private static boolean isCompressedAlready(ObjectAttributes attributes) {
        String type =
                normal(attributes.headers().getOrDefault("content-type", "").split(";", 2)[0]);
        String encodings = attributes.headers().getOrDefault("content-encoding", "");
        return type.startsWith("video/")
                || TYPES.contains(type)
                || Arrays.stream(encodings.split(",", -1))
                        .map(Compressibility::normal)
                        .anyMatch(ENCODINGS::contains);
    }

    private static String normal(String token) {
        return token.strip().toLowerCase(Locale.ROOT);
    }
}

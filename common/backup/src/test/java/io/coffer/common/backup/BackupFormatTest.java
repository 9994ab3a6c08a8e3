package io.coffer.common.backup;

import static io.coffer.common.backup.TestEnvironment.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.time.ManualTime;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The bytes of {@code docs/internals/formats/backup.md}: a repository with one backup of one file, as names with their contents behind them. */
final class BackupFormatTest {
    private static final String PLAIN = """
            backups/20270115t080000-8aa2d790
              0100a47a13a2ca9f741af43023cb2e266dd2600fda1f0714d8df29881976dc7d0cb60880a0f1c2b134122430303030303030
              302d303030302d303030312d303030302d3030303030303030303030321a05312e322e3320072a0210052a04080310013001
              380740074a4e10551a20bb4755284c67d5f276dd7c6d5655e3527b7a41dd20ebf634d53f025988109e982228bdf241a35dcd
              56aeebb5f55fae9db4cd31d562c458fd7f66f6587f1d70b91af4c05daa4b8acf7674
            pieces/351ab24c53c310a59d27d8758301977c4ed92361592d6e853efb1effc71e1438c05daa4b8acf7674
              0100d0f3e1738fee885687265905e835a71d36a991c3eabaf9c423aafa5610eb4f46636f6e74656e74
            pieces/bdf241a35dcd56aeebb5f55fae9db4cd31d562c458fd7f66f6587f1d70b91af4c05daa4b8acf7674
              0100f426f718e2e205fc8b7c572d8029efde331e812743ac488f65b4fcf9c18662c20a530a03612f6210071a20ed7002b439
              e9ac845f22357d822bac1444730fbdb6016d3ec9432297b9ec9f732228351ab24c53c310a59d27d8758301977c4ed9236159
              2d6e853efb1effc71e1438c05daa4b8acf7674
            repository
              434f46464552424b01563b34a21220b9b501d1d854bb7180021590ff0b4dc3a53c36d76cec99e0758527120fbbe7851a6e01
              0005f53053c0ef3ec4596c178e8d83dc417e2f0ed360b2d3f808fb82ed599a51600a2430303030303030302d303030302d30
              3030312d303030302d303030303030303030303032122430303030303030302d303030302d303030332d303030302d303030
              303030303030303034
            """;

    private static final String ENCRYPTED = """
            backups/20270115t080000-ac06f33e
              0101019fb9aad1c5057349f7b677c1c81f3192fa288d7b3735c45542616822ab930a1e0b3cfb2920c6756e577bfce9d70947
              f639d2a0a49031b1c3b7f1a15becaa695c3e7dad5e0bdedd48db6bba8c6934d520df98b6b04d2616a49944a7427cd7f0185f
              7a97003f777d49e3cf722578a10f346f8fcb01d0d894638861359ac62695df84cc0d80fd2bc57e6b36f2015456aa0f3cc515
              82b730f22b17c24919e58d078c73d5e69dc13f444a80b1f78773eacf621db9
            pieces/351ab24c53c310a59d27d8758301977c4ed92361592d6e853efb1effc71e1438ee89af30963784ae
              0101010865ef73371863e24687e965d689c29c564a9541a673768a06748c66d729978bb509e8
            pieces/7e05b6dcb4ddbaf6253b3515c70cd377fdf802c5a1ddf48de9a146f23371032cee89af30963784ae
              0101019c442a5c3c97d714cd8f54d102af9d37994bbc6cb7ff62f5c23a45153f093bb89cfa59c9aed2cd00531eae33d7cb10
              9a0d37c6819730ed190032dcc6b392f2298b2ce9618573fc1b86966b031655b2cf042805dbe18447b7bee6e1f1b7860b9b4e
              8302a944fbcee12833b5d8b9c1b9fb6d
            repository
              434f46464552424b01026cff510a180a10a83d7e35de181749966761748e5c43cb100818012001123d01614f560177dc7567
              fe8bcf1414a65a63a08a0c53026b863dfa42db4c8de94d2b2df89bcdcc6961ccd924334de2ff500305550c2f18b70048f627
              523a1a6b010101c05daa4b8acf76748aa2d7905d457ac0e6851ccd4a98beaa0f28dcf8b1844cfa2d6d0dbc44bc7b85fd0edc
              37c2d77a3b148fbb00492434c095cc1f54e5ed18634da31d09fce71279bdf43d8fd4caff395a270b8c04ae630754b6cbf598
              3577ce1145da667b7e6a48
            """;

    private static final Map<String, byte[]> CONTENT = Map.of("a/b", "content".getBytes(StandardCharsets.UTF_8));

    private static BackupKey passphrase() throws BackupException {
        return BackupKey.ofPassphrase("correct horse");
    }

    @Test
    void theBytesOfTheFirstVersionAreWritten() throws Exception {
        assertThat(written(BackupKey.NONE)).isEqualTo(parse(PLAIN));
        assertThat(written(passphrase())).isEqualTo(parse(ENCRYPTED));
    }

    @Test
    void theBytesOfTheFirstVersionAreRead() throws Exception {
        requireReadable(PLAIN, BackupKey.NONE);
        requireReadable(ENCRYPTED, passphrase());
    }

    private static Environment environment() {
        return TestEnvironment.of(new SplittableRandom(1), new ManualTime(1_800_000_000_000L));
    }

    private static Map<String, String> written(BackupKey key) throws Exception {
        BackupTarget target = new DirectoryTarget(new CrashableFileSystem());
        TestEnvironment.backUp(BackupRepository.open(target, key, OWNER, environment()), CONTENT);
        Map<String, String> written = new TreeMap<>();
        written.put("repository", HexFormat.of().formatHex(target.get("repository")));
        assertThat(target.get("repository-copy")).isEqualTo(target.get("repository"));
        for (String directory : List.of("backups", "pieces")) {
            for (String name : target.list(directory)) {
                String path = directory + '/' + name;
                written.put(path, HexFormat.of().formatHex(target.get(path)));
            }
        }
        return written;
    }

    private static void requireReadable(String stored, BackupKey key) throws Exception {
        BackupTarget target = new DirectoryTarget(new CrashableFileSystem());
        for (Map.Entry<String, String> content : parse(stored).entrySet()) {
            target.put(content.getKey(), HexFormat.of().parseHex(content.getValue()));
        }
        BackupRepository repository = BackupRepository.openToRead(target, key, environment());
        assertThat(repository.owner()).isEqualTo(OWNER);
        BackupSummary backup = repository.list().backups().getFirst();
        assertThat(backup.point()).isEqualTo(TestEnvironment.point(1));
        assertThat(TestEnvironment.restore(repository, backup.id()).get("a/b")).isEqualTo(CONTENT.get("a/b"));
    }

    private static Map<String, String> parse(String stored) {
        Map<String, String> contents = new TreeMap<>();
        String name = "";
        for (String line : stored.lines().toList()) {
            if (line.startsWith(" ")) {
                contents.merge(name, line.strip(), String::concat);
            } else {
                name = line;
            }
        }
        return contents;
    }
}

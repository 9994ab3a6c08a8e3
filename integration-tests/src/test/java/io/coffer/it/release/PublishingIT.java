package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs the files of a release with a throw-away key, and checks them as the manual says. A script stands in for GitHub's command. */
@Tag(Suite.RELEASE)
class PublishingIT {
    private static final String EXPORT = "export SIGNING_KEY=$(gpg --armor --export-secret-keys)\n";

    @TempDir
    private Path temp;

    @BeforeAll
    static void assumeGpg() {
        SystemdHost.assumeInstalled("gpg");
    }

    @BeforeEach
    void makeFilesAndKey() throws Exception {
        sh("""
                mkdir -m 700 files signer reader bin
                git init -q
                git config user.name throw-away
                git config user.email throw-away@coffer.invalid
                git commit -q --allow-empty -m first
                git tag v1.2.3
                printf '# Coffer 1.2.3\\nBuilt from commit %s.\\n' $(git rev-parse HEAD) > files/NOTES.md
                echo archive > files/coffer-release.tar.gz
                echo package > files/coffer_1.2.3_arm64.deb
                printf '#!/bin/sh\\necho gh "$@"\\n' > bin/gh
                chmod +x bin/gh
                gpg --batch --passphrase '' --quick-generate-key throw-away ed25519 sign
                gpg --export | GNUPGHOME=$PWD/reader gpg --import
                """);
    }

    @AfterEach
    void stopAgents() throws Exception {
        sh("gpgconf --kill all; GNUPGHOME=$PWD/reader gpgconf --kill all");
    }

    @Test
    void theSignatureShowsAChangedFileAndChangedChecksums() throws Exception {
        assertThat(sh("$CI_SCRIPTS/sign files throw-away")).containsPattern("signed by the key [0-9A-F]{40}");
        sh("rm files/*.deb");
        assertThat(verify()).contains("Good signature from \"throw-away\"", "coffer-release.tar.gz: OK");

        sh("echo changed > files/coffer-release.tar.gz");
        assertThatThrownBy(this::verify).hasMessageContaining("coffer-release.tar.gz: FAILED");
        sh("cd files && sha256sum coffer* > SHA256SUMS");
        assertThatThrownBy(this::verify).hasMessageContaining("BAD signature");
    }

    @Test
    void withoutAKeyTheFilesAreCalledUnsigned() throws Exception {
        sh("$CI_SCRIPTS/sign files throw-away");
        assertThat(sh("$CI_SCRIPTS/sign files")).contains("UNSIGNED");
        assertThat(temp.resolve("files/SHA256SUMS.asc")).doesNotExist();
        assertThat(sh("$CI_SCRIPTS/publish v1.2.3 $PWD/files")).contains("UNSIGNED", "- The files are unsigned.");
    }

    @Test
    void aDraftIsSignedWithTheKeyOfTheVariable() throws Exception {
        sh("$CI_SCRIPTS/sign files");
        assertThat(sh(EXPORT + "$CI_SCRIPTS/publish v1.2.3 $PWD/files"))
                .contains("gh release create v1.2.3 --draft", "files/SHA256SUMS.asc", "files/coffer-release.tar.gz")
                .doesNotContainIgnoringCase("unsigned");
        assertThat(verify()).contains("Good signature");
    }

    @Test
    void nothingIsUploadedForAnotherVersionOrADamagedFile() throws Exception {
        sh("$CI_SCRIPTS/sign files");
        assertThat(sh("! $CI_SCRIPTS/publish v1.2.4 $PWD/files"))
                .contains("not those of the tag v1.2.4")
                .doesNotContain("gh release");
        sh("echo changed > files/coffer-release.tar.gz");
        assertThat(sh(EXPORT + "! $CI_SCRIPTS/publish v1.2.3 $PWD/files"))
                .contains("FAILED")
                .doesNotContain("gh release", "signed by");
    }

    @Test
    void nothingIsUploadedFromOtherSourcesOrOnAStandIn() throws Exception {
        sh("cp files/NOTES.md notes");
        sh("sed '2s/.$/, with uncommitted changes./' notes > files/NOTES.md");
        assertThat(refusal()).contains("not built from the commit of v1.2.3");
        sh("echo 'The base is a stand-in.' | cat notes - > files/NOTES.md");
        assertThat(refusal()).contains("built on a stand-in");
        sh("cp notes files/NOTES.md; git commit -q --allow-empty -m second; git tag -f v1.2.3");
        assertThat(refusal()).contains("not built from the commit of v1.2.3");
    }

    @Test
    void nothingIsUploadedWithAnUnlistedFileOrAnOldSignature() throws Exception {
        sh("$CI_SCRIPTS/sign files throw-away; echo stray > files/stray");
        assertThat(refusal()).contains("stray is not in SHA256SUMS");
        sh("cd files; sha256sum stray >> SHA256SUMS");
        assertThat(refusal()).contains("BAD signature");
    }

    @Test
    void changedOrUnfinishedFilesAreNotSigned() throws Exception {
        sh("$CI_SCRIPTS/sign files; echo changed > files/coffer-release.tar.gz");
        assertThat(sh("! $CI_SCRIPTS/sign files throw-away")).contains("differ from SHA256SUMS");
        sh("rm files/NOTES.md files/SHA256SUMS");
        assertThat(sh("! $CI_SCRIPTS/sign files throw-away")).contains("has not finished");
        assertThat(temp.resolve("files/SHA256SUMS.asc")).doesNotExist();
    }

    private String refusal() throws IOException, InterruptedException {
        return sh("! $CI_SCRIPTS/publish v1.2.3 $PWD/files");
    }

    /** A reader's shell goes on after a failed command. */
    private String verify() throws IOException, InterruptedException {
        return sh("set +e; GNUPGHOME=$PWD/reader; cd files\n"
                + new ManualPage("docs/deploy/install.md").commands("Check the files"));
    }

    private String sh(String script) throws IOException, InterruptedException {
        Map<String, String> environment = Map.of(
                "CI_SCRIPTS",
                Checkout.directory().resolve(".ci").toString(),
                "GNUPGHOME",
                temp.resolve("signer").toString(),
                "GIT_DIR",
                temp.resolve(".git").toString(),
                "GIT_CONFIG_GLOBAL",
                "/dev/null",
                "PATH",
                temp.resolve("bin") + ":" + System.getenv("PATH"),
                "SIGNING_KEY",
                "",
                "LC_ALL",
                "C");
        return Release.run(temp, environment, "bash", "-eo", "pipefail", "-c", script);
    }
}

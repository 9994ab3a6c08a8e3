package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The packages and the offline archive, as the tools of the distributions see them. */
@Tag(Suite.RELEASE)
class PackageFilesIT {
    /** Debian's own packages must not do this, but a package that ships its runtime and libraries unchanged in /opt does. */
    private static final List<String> ACCEPTED_TAGS = List.of(
            "dir-or-file-in-opt",
            "jar-not-in-usr-share",
            "codeless-jar",
            // Lintian reads only the first line of a class path, which may end within a name.
            "classpath-contains-relative-path",
            "unknown-java-class-version",
            "embedded-library",
            "unstripped-binary-or-object");

    @TempDir
    private Path temp;

    @Test
    void lintianFindsNoErrorAndNoWarning() throws Exception {
        SystemdHost.assumeInstalled("lintian");
        sh("lintian --allow-root --fail-on error,warning --suppress-tags " + String.join(",", ACCEPTED_TAGS) + " '"
                + Release.assumeDeb() + "'");
    }

    @Test
    void theManualPageDescribesTheCommands() throws Exception {
        SystemdHost.assumeInstalled("man");
        sh("dpkg-deb --fsys-tarfile '" + Release.assumeDeb() + "' | tar -x ./usr/share/man");

        assertThat(sh("man --warnings --local-file usr/share/man/man1/coffer.1.gz"))
                .contains("coffer admin token create", "--accept-older-metadata")
                .doesNotContain("troff:");
    }

    /** The system below is Debian, so rpm knows none of its packages and must ignore the dependencies. */
    @Test
    void theRpmInstallsTheSameFilesAsTheDebAndKeepsTheSettings() throws Exception {
        SystemdHost.assumePossible();
        SystemdHost.assumeInstalled("rpm");
        String file = " '" + Release.assumeBuilt("coffer-*.rpm") + "'\n";
        assertThat(sh("rpm --query --queryformat '%{NAME} %{LICENSE} ' --requires --package" + file))
                .contains("coffer Apache-2.0", "/usr/sbin/useradd", "libstdc++.so.6");

        String list = "find . ! -type d -printf '%M %U %s %Ts %p %l\\n' | sort";
        String script = """
                mkdir changes work root
                mount -t overlay overlay -o 'lowerdir=%1$s,upperdir=changes,workdir=work' root
                mount --bind /dev/null root/dev/null
                rpm() { command rpm --root "$PWD/root" --dbpath /var/lib/rpm --nodeps "$@"; }
                inside() { chroot root env -i PATH=/usr/bin:/usr/sbin "$@"; }
                rpm --install %2$s
                rpm --verify coffer
                mkdir deb
                dpkg-deb --extract '%3$s' deb
                diff <(cd deb/opt; %4$s) <(cd root/opt; %4$s | grep -v /snapshots/)
                for file in lib/systemd/system/coffer-{node.service,address.service,address.path} usr/share/man/man1/coffer.1.gz usr/share/bash-completion/completions/coffer \\
                    usr/share/zsh/vendor-completions/_coffer usr/share/zsh/site-functions/_coffer usr/share/fish/vendor_completions.d/coffer.fish; do
                  cmp deb/$file root/$file
                done
                mount -t proc proc root/proc
                inside COFFER_JAVA_OPTS=-XX:AOTMode=on setpriv --reuid=coffer --regid=coffer --clear-groups coffer --version
                echo '# edited' >> root/etc/coffer/server.yaml
                inside systemctl --quiet enable coffer-server
                before=$(readlink root/opt/coffer/snapshots/current)
                mkdir -p root/etc/fapolicyd/trust.d
                rpm --reinstall %2$s
                java=/opt/coffer/snapshots/$(readlink root/opt/coffer/snapshots/current)/runtime/bin/java
                grep -qxF "$java $(stat -c %%s root$java) $(sha256sum root$java | cut -c-64)" root/etc/fapolicyd/trust.d/coffer
                test "$(readlink root/opt/coffer/snapshots/current)" != "$before"
                test -d "root/opt/coffer/snapshots/$before"
                test -L root/etc/systemd/system/multi-user.target.wants/coffer-server.service
                rpm --erase coffer
                test ! -e root/opt/coffer
                test ! -e root/etc/fapolicyd/trust.d/coffer
                test ! -L root/etc/systemd/system/multi-user.target.wants/coffer-server.service
                tail -n 1 root/etc/coffer/server.yaml
                inside stat -c 'owner %%U' /var/lib/coffer
                """.formatted(DebianTree.get(), file, Release.assumeDeb(), list);
        assertThat(Release.run(temp, Map.of(), "unshare", "--mount", "bash", "-euo", "pipefail", "-c", script))
                .containsPattern("coffer \\d+\\.\\d+")
                .contains("# edited", "owner coffer")
                .doesNotContain("scriptlet failed");
    }

    @Test
    void theChecksumsCoverTheOfflineArchiveAndTheSbomCoversTheProgram() throws Exception {
        sh("tar --strip-components=1 -xf '" + Release.assumeBuilt("coffer-offline.tar") + "'");
        assertThat(sh("sha256sum --check --strict SHA256SUMS").lines())
                .hasSize(4)
                .containsExactlyInAnyOrderElementsOf(
                        sh("ls coffer*").lines().map(name -> name + ": OK").toList());

        JsonNode sbom = new JsonMapper().readTree(temp.resolve("coffer-sbom.cdx.json"));
        assertThat(sbom.path("bomFormat").asString()).isEqualTo("CycloneDX");
        List<JsonNode> components = sbom.path("components").valueStream().toList();
        assertThat(components)
                .extracting(component -> component.path("purl").asString().replaceFirst("@.*", ""))
                .contains("pkg:generic/openjdk", "pkg:npm/react", "pkg:npm/%40mantine/core")
                .noneMatch(name -> name.contains("junit"));
        assertThat(components)
                .filteredOn(component -> component.path("properties").toString().contains("ratis-thirdparty-misc"))
                .extracting(component -> component.path("purl").asString().replaceFirst("@.*", ""))
                .contains("pkg:maven/io.netty/netty-handler", "pkg:maven/io.grpc/grpc-core");
        assertThat(sh("tar -tzf coffer-release.tar.gz | sed -n 's|^coffer/lib/lib/\\(.*\\)\\.jar$|\\1|p'")
                        .lines())
                .hasSizeGreaterThan(20)
                .allSatisfy(jar -> assertThat(components)
                        .anyMatch(component ->
                                jar.startsWith(component.path("name").asString() + "-"
                                        + component.path("version").asString())));
    }

    private String sh(String script) throws Exception {
        return Release.run(temp, Map.of(), "bash", "-eo", "pipefail", "-c", script);
    }
}

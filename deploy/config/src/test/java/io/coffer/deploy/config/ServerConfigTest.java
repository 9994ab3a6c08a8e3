package io.coffer.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.SigV2;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerConfigTest {
    private static Switches s3(String... lines) throws ConfigException {
        String yaml = lines.length == 0 ? "" : "s3:\n  " + String.join("\n  ", lines) + "\n";
        return Switches.of(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("coffer.yaml", yaml, Map.of(), Set.of()))
                        .switches());
    }

    @Test
    void linksOfVersion2AreTakenUnlessTheConfigurationSaysOtherwise() throws Exception {
        assertThat(s3().get(Switch.SIGV2)).isEqualTo(SigV2.LINKS);
        assertThat(s3("sigv2: true").get(Switch.SIGV2)).isEqualTo(SigV2.TRUE);
        assertThat(s3("sigv2: false").get(Switch.SIGV2)).isEqualTo(SigV2.FALSE);
        assertThat(s3("sigv2: links").get(Switch.SIGV2)).isEqualTo(SigV2.LINKS);
    }

    @Test
    void theOwnershipOfNewBucketsIsWrittenAsS3WritesIt() throws Exception {
        assertThat(s3().get(Switch.OWNERSHIP)).isEqualTo(ObjectOwnership.BUCKET_OWNER_ENFORCED);
        assertThat(s3("ownership: ObjectWriter").get(Switch.OWNERSHIP)).isEqualTo(ObjectOwnership.OBJECT_WRITER);
        assertThatThrownBy(() -> s3("ownership: writer"))
                .hasMessageStartingWith("coffer.yaml:")
                .hasMessageContaining("'writer' is none of BucketOwnerEnforced, BucketOwnerPreferred, ObjectWriter");
    }

    @Test
    void aProfileAndItsSwitchesAreKeysAndVariables() throws Exception {
        String yaml = "s3:\n  profile: qencode\n  checksums: ignore\nnaming:\n  key: aws\n";
        Switches switches = Switches.of(ConfigLoader.load(
                        ServerConfig.class,
                        new ConfigSource("c.yaml", yaml, Map.of("COFFER_S3_REGIONS", "a, b"), Set.of()))
                .switches());
        assertThat(switches.get(Switch.TAGGING)).isFalse();
        assertThat(switches.get(Switch.CHECKSUMS)).isEqualTo(Choices.Checksums.IGNORE);
        assertThat(switches.get(Switch.KEY_NAMING)).isEqualTo(Choices.KeyNaming.AWS);
        assertThat(switches.get(Switch.REGIONS)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "naming: {kye: strict} | c.yaml:1: unknown key naming.kye; the nearest known is naming.key",
                "namign: {key: strict} | c.yaml:1: unknown key namign; the nearest known is naming",
                "naming: strict | c.yaml:1: naming is a section of keys",
                "s3: {checksum: reject} | the nearest known is s3.checksums",
                "s3: {profile: qencod} | is none of the built-in profiles aws@1, kontenum@1",
                "s3: {regions: KR1} | s3.regions is a list",
                "s3: {hosts: [{domain}]} | goes into quotes",
            })
    void aBadSwitchIsRefusedWithItsPlace(String yaml, String message) {
        assertThatThrownBy(() ->
                        ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of())))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "hosts: ['{bucket}-s3.{domain}'] | regions: [] | {bucket} must be the whole first label",
                "region-policies: [eu] | regions: [] | write REGION:POLICY",
                "region-policies: ['eu:replica-2'] | regions: [us] | s3.regions does not have eu",
                "region-policies: ['eu:replica-2', 'eu:replica-3'] | regions: [] | eu has a policy already",
                "forwarded: {from: [proxy.example.com]} | regions: [] | from takes addresses",
            })
    void whatIsWrongAboutHostsAndRegionsIsSaidAtTheStart(String first, String second, String cause) {
        assertThatThrownBy(() -> s3(first, second))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(cause);
    }

    /** A bucket in a region that nobody may sign for would be of no use. */
    @ParameterizedTest
    @CsvSource({
        "'region: eu-west-1', 'regions: []', eu-west-1",
        "'region: us-east-1', 'regions: [eu-west-1, eu-central-1]', eu-west-1",
        "'region: eu-central-1', 'regions: [eu-west-1, eu-central-1]', eu-central-1",
        "'region: my house', 'regions: []', us-east-1",
    })
    void bucketsWithoutARegionGetOneThatIsSignedFor(String region, String regions, String expected) throws Exception {
        assertThat(Regions.of(s3(region, regions)).standard()).isEqualTo(expected);
    }
}

package io.coffer.common.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PolicyNamesTest {
    @ParameterizedTest
    @CsvSource({"' EC-4 + 2 ', ec-4+2", "Replica-03, replica-3", "ec-2+1, ec-2+1", "ec-20+6, ec-20+6"})
    void aSchemeIsABuiltInPolicyHoweverItIsTyped(String typed, String name) {
        assertThat(ClusterMap.EMPTY.policy(PolicyNames.normalize(typed)).map(ProtectionPolicy::name))
                .contains(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ec-1+2    | ec-1+2 is not possible: a scheme has 2 to 20 data chunks
            ec-21+2   | ec-21+2 is not possible: a scheme has 2 to 20 data chunks
            ec-4+0    | ec-4+0 is not possible: a scheme has 1 to 6 parity chunks
            ec-4+7    | ec-4+7 is not possible: a scheme has 1 to 6 parity chunks
            replica-6 | replica-6 is not possible: a scheme has 1 to 5 copies
            ec-4-2    | 'ec-4-2' is not a protection scheme: write replica-N or ec-K+M, such as replica-3 or ec-4+2
            """)
    void anImpossibleSchemeIsExplained(String typed, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PolicyNames.normalize(typed))
                .withMessage(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "4k", "a:b", "a/b", "two words", "ec-4+2", "ec42", "Replica_3", "replicas-2"})
    void noPolicyIsDefinedUnderAConfusingName(String typed) {
        assertThatIllegalArgumentException().isThrownBy(() -> PolicyNames.ofNewPolicy(typed));
    }

    @Test
    void aNameThatOnlyBeginsLikeASchemeIsAllowed() {
        assertThat(PolicyNames.ofNewPolicy(" Economy ")).isEqualTo("economy");
        assertThat(PolicyNames.ofNewPolicy("ec-cold")).isEqualTo("ec-cold");
        assertThat(PolicyNames.ofNewPolicy("ec2-logs")).isEqualTo("ec2-logs");
    }

    @ParameterizedTest
    @CsvSource({
        "archiv, true",
        "Archives, true",
        "arhcive, true",
        "arcive, true",
        "orchive, true",
        "archive, false",
        "arch, false",
        "eu-west-1, false"
    })
    void oneSlipIsAMisspelling(String typed, boolean expected) {
        assertThat(PolicyNames.isMisspelling(typed, "archive")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, replica-1", "2, replica-2", "3, replica-3", "7, replica-3", "8, ec-4+2", "60, ec-4+2"})
    void theNumberOfDisksChoosesAScheme(int disks, String scheme) {
        assertThat(ProtectionScheme.automatic(disks)).hasToString(scheme);
    }
}

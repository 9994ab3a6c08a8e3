package io.coffer.common.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PerSiteSchemeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UK3US2                        | uk:3,us:2                     | 5  | 4  | 4
            us : replica-2 : ASYNC , uk:3 | uk:3,us:2:async               | 5  | 2  | 4
            dc1:ec-6+2,dc2:EC-6+2         | dc1:ec-6+2,dc2:ec-6+2         | 16 | 14 | 5
            """)
    void everySpellingGivesOneTextAndSurvivesStorage(String typed, String text, int width, int quorum, int losses) {
        ProtectionScheme scheme = ProtectionScheme.parseWithSites(typed);
        assertThat(scheme).hasToString(text).isEqualTo(ProtectionScheme.fromMessage(scheme.toMessage()));
        assertThat(List.of(scheme.width(), scheme.writeQuorum(), scheme.losses()))
                .containsExactly(width, quorum, losses);
        assertThat(InUseFrom.of(scheme.toMessage())).isEqualTo(6);
        for (VolumeKind kind : ProtectionPolicy.of(scheme).kinds()) {
            assertThat(VolumeKind.parse(kind.toString())).isEqualTo(kind);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uk:3                          | at least two sites
            uk:3,uk:2                     | named twice
            uk:3:async,us:2:async         | at least one site
            uk:3,us:ec-4+2                | uk has replica-3 and us has ec-4+2
            a:ec-4+2,b:ec-6+2             | the same erasure code
            uk:6,us:2                     | 1 to 5 copies
            uk:3,us:2:later               | us:2:later' is not the scheme of a site
            uk:3,                         | is not the scheme of a site
            u/k:3,us:2                    | u/k' is not the name of a site
            a:ec-20+1,b:ec-20+1,c:ec-20+1 | 63 chunks in all, and at most 60
            """)
    void anImpossibleSchemeIsRefusedWithItsCause(String typed, String cause) {
        assertThatThrownBy(() -> ProtectionScheme.parseWithSites(typed)).hasMessageContaining(cause);
    }

    /** Compares the formulas with a search through all sets of slots. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "uk:3,us:2",
                "uk:3,us:2:async",
                "a:1,b:2,c:2:async",
                "a:ec-2+2,b:ec-2+2",
                "a:ec-2+2:async,b:ec-2+2"
            })
    void noSetOfSlotsIsOverrated(String text) {
        ProtectionScheme scheme = ProtectionScheme.parseWithSites(text);
        List<Integer> sets = IntStream.range(0, 1 << scheme.width()).boxed().toList();
        List<Integer> quorums =
                sets.stream().filter(set -> scheme.isWriteQuorum(slots(set))).toList();
        assertThat(quorums)
                .allMatch(quorum -> isReadable(scheme, quorum) && Integer.bitCount(quorum) >= scheme.writeQuorum());
        for (int set : sets) {
            int fatal = sets.stream()
                    .filter(lost -> !isReadable(scheme, set & ~lost))
                    .mapToInt(Integer::bitCount)
                    .min()
                    .orElseThrow();
            assertThat(Math.max(-1, scheme.spare(slots(set)))).isEqualTo(fatal - 1);
            for (int intact : sets) {
                if ((set & intact) == 0 && scheme.isAlwaysReadable(slots(set), slots(intact))) {
                    assertThat(quorums).allMatch(quorum -> isReadable(scheme, set | (intact & quorum)));
                }
            }
        }
    }

    private static IntPredicate slots(int set) {
        return slot -> (set >> slot & 1) == 1;
    }

    private static boolean isReadable(ProtectionScheme scheme, int set) {
        return scheme.readQuorum() == 1 ? set != 0 : Integer.bitCount((set | set >> 4) & 0b1111) >= 2;
    }
}

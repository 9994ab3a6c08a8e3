package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.single.KeyShares.Arrangement;
import io.coffer.deploy.single.KeyShares.Place;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter is a place: {@code S} is the system place, and {@code A} a second directory on the drive of {@code a}. The data survive two failures. */
final class KeySharesCrashTest {
    private static final KeyShares.Rule RULE = (drives, hasSystem) -> KeyPlaces.whyWhole(drives, hasSystem, 2);
    private static final String ALL = "aAbcdeS";

    private final SecureRandom random = new SecureRandom();
    private final ClusterKey first = ClusterKey.make(random);
    private final ClusterKey second = ClusterKey.make(random);
    private final ClusterKey prepared = first.with(second);
    private final ClusterKey renewed = prepared.sealingWithNewest();
    private ClusterKey key = first;
    private final Map<String, CrashableFileSystem> disks = new TreeMap<>();
    private final Map<String, FaultyFileSystem> files = new TreeMap<>();
    private final Set<String> exposed = new HashSet<>();

    @BeforeEach
    void emptyDisks() {
        exposed.clear();
        key = first;
        for (String name : each(ALL)) {
            disks.put(name, new CrashableFileSystem());
            files.put(name, new FaultyFileSystem(disks.get(name)));
        }
    }

    private static List<String> each(String names) {
        return names.chars().mapToObj(Character::toString).toList();
    }

    private Place place(String name) {
        String drive = name.equals("A") ? "a" : name;
        return new Place(name, files.get(name), Set.of(drive), name.equals("S"), PendingCalls.Action::run);
    }

    private KeyShares start(ClusterKey with) {
        return new KeyShares(with, 0, true, random);
    }

    private Arrangement arrange(KeyShares shares, String names) throws IOException {
        return shares.arrange(
                each(names.replace("S", "")).stream().map(this::place).toList(),
                Optional.of(place("S")).filter(_ -> names.contains("S")),
                RULE,
                exposed::addAll);
    }

    private FoundKeys read(String names) {
        FoundKeys found = new FoundKeys();
        each(names).forEach(name -> found.read(name, disks.get(name)));
        return found;
    }

    private boolean opens(String names) {
        return read(names).candidates().stream().anyMatch(one -> Arrays.equals(one, key.bytes()));
    }

    private static boolean isShared(String names) {
        return RULE.whyWhole(names.replaceAll("[SA]", "").length(), names.contains("S"))
                .isEmpty();
    }

    /** Whether the places keep the promise of their arrangement: any two open a shared key, and any drive a whole one. */
    private boolean isComplete(String names) {
        if (!isShared(names)) {
            return each(names.replace("S", "")).stream().allMatch(this::opens);
        }
        return each(names).stream()
                .allMatch(one ->
                        each(names).stream().allMatch(other -> one.equalsIgnoreCase(other) || opens(one + other)));
    }

    /** Requires the arrangement, and nothing else in its places. */
    private void requireSettled(String names) throws IOException {
        assertThat(isComplete(names)).as("%s open the key", names).isTrue();
        for (String name : each(names)) {
            boolean isEmpty = name.equals("S") && !isShared(names);
            assertThat(disks.get(name).list("")).as(name).hasSize(isEmpty ? 0 : 1);
            assertThat(opens(name)).as("%s alone", name).isEqualTo(!isShared(names) && !isEmpty);
        }
        if (isShared(names)) {
            assertThat(opens("aA")).as("two directories of a drive").isFalse();
            for (String gone : each(ALL.replaceAll("[A" + names + "]", ""))) {
                assertThat(opens(gone) || each(names).stream().noneMatch(name -> opens(name + gone)))
                        .as("the share of %s, which has left, opens nothing", gone)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"abcS, abS", "abS, aAbcS", "abS, aS", "aS, abS", "abc, abcS", "abcd, abc", "abcdS, abcd", "abS, abS"})
    void afterACrashAtAnyStepTheFormerOrTheNewArrangementIsComplete(String before, String after) throws Exception {
        int step = 0;
        for (boolean crashed = true; crashed; step++) {
            for (int seed = 0; seed < 3; seed++) {
                emptyDisks();
                arrange(start(key), before);
                AtomicInteger left = cutPowerAt(step);
                try {
                    arrange(start(key), after);
                } catch (IOException e) {
                    assertThat(left.get()).isNegative();
                }
                crashed = left.get() < 0;
                restorePower(step, seed);

                assertThat(crashed && isComplete(before) || isComplete(after))
                        .as("step %d", step)
                        .isTrue();
                assertThat(each(ALL).stream().filter(this::opens)).isSubsetOf(exposed);
                if (isShared(before) && isShared(after)) {
                    assertThat(exposed).isEmpty();
                }
                if (crashed) {
                    arrange(start(key), after);
                }
                requireSettled(after);
            }
        }
        assertThat(step).isGreaterThan(5);
    }

    /** Returns the number of writes that are left, which is negative after the cut. */
    private AtomicInteger cutPowerAt(int step) {
        AtomicInteger left = new AtomicInteger(step);
        files.values()
                .forEach(one -> one.inject(
                        attempt -> attempt.operation().changing()
                                || attempt.operation().name().startsWith("SYNC"),
                        new Fault.Before(() -> {
                            if (left.getAndDecrement() == 0) {
                                disks.values().forEach(CrashableFileSystem::powerOff);
                            }
                        })));
        return left;
    }

    private void restorePower(int step, int seed) {
        files.values().forEach(FaultyFileSystem::clear);
        Random survival = new Random(31L * step + seed);
        for (CrashableFileSystem disk : disks.values()) {
            if (seed == 0) {
                disk.crashLosingAllUnsynced();
            } else {
                disk.crash(survival);
            }
        }
    }

    private void renew(KeyShares shares, String names) throws IOException {
        for (ClusterKey next : List.of(prepared, renewed)) {
            shares.follow(next);
            arrange(shares, names);
        }
    }

    /** The key that a start takes if it has only these places. */
    private ClusterKey chosen(String names) {
        List<byte[]> found = read(names).candidates();
        assertThat(found).as("the keys in %s", names).isNotEmpty();
        return KeyVersions.complete(ClusterKey.of(found.getFirst()), found);
    }

    /** The smallest sets of places that must open the key. */
    private static List<String> survivors(String names) {
        if (!isShared(names)) {
            return each(names.replace("S", ""));
        }
        return each(names).stream()
                .flatMap(one -> each(names).stream()
                        .filter(other -> !one.equalsIgnoreCase(other))
                        .map(other -> one + other))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"abS", "aAbcS", "abcd", "ab", "aS"})
    void afterACrashAtAnyStepOfARenewalNoStartSealsWithAVersionThatAnotherLacks(String names) throws Exception {
        int step = 0;
        for (boolean crashed = true; crashed; step++) {
            for (int seed = 0; seed < 3; seed++) {
                emptyDisks();
                KeyShares shares = start(first);
                arrange(shares, names);
                AtomicInteger left = cutPowerAt(step);
                try {
                    renew(shares, names);
                } catch (IOException e) {
                    assertThat(left.get()).isNegative();
                }
                crashed = left.get() < 0;
                restorePower(step, seed);

                key = chosen(names);
                assertThat(key).isIn(crashed ? List.of(first, prepared, renewed) : List.of(renewed));
                for (String places : survivors(names)) {
                    assertThat(chosen(places).versions())
                            .as("%s at step %d", places, step)
                            .contains(first, key.sealing());
                }
                assertThat(exposed.isEmpty()).isEqualTo(isShared(names));
                arrange(start(key), names);
                requireSettled(names);
            }
        }
        assertThat(step).isGreaterThan(5);
    }

    @ParameterizedTest
    @CsvSource({"abcS, abS", "abcS, abc", "abcdS, abS", "ab, a", "abS, aS"})
    void placesThatMissARenewalNeitherOpenNorHideTheNewVersion(String all, String present) throws Exception {
        KeyShares shares = start(first);
        arrange(shares, all);
        renew(shares, present);

        String absent = all.replaceAll("[" + present + "]", "");
        for (String one : each(present)) {
            assertThat(read(one).candidates().isEmpty()
                            && read(one + absent).candidates().stream()
                                    .anyMatch(found ->
                                            ClusterKey.of(found).versions().contains(second)))
                    .as("%s with %s", one, absent)
                    .isFalse();
        }
        key = chosen(absent + present);
        assertThat(key).isEqualTo(renewed);
        arrange(start(key), all);
        requireSettled(all);
    }

    @Test
    void aFullSystemPlaceHoldsUpARenewalAndExposesNoDrive() throws Exception {
        KeyShares shares = start(first);
        arrange(shares, "abS");
        for (ClusterKey next : List.of(prepared, renewed)) {
            files.get("S").inject(Operation.WRITE, new Fault.NoSpace());
            shares.follow(next);
            assertThat(arrange(shares, "abS").key()).isEqualTo(key);
            files.get("S").clear();
            key = next;
            assertThat(arrange(shares, "abS").key()).isEqualTo(key);
            requireSettled("abS");
        }
        assertThat(exposed).isEmpty();
    }

    @Test
    void anEarlierStateOfTheKeyDestroysNoLaterOne() throws Exception {
        arrange(start(renewed), "abS");
        renewed.save(disks.get("c"));
        arrange(start(first), "abcS");

        assertThat(chosen("ab")).isEqualTo(renewed);
        assertThat(new KeyFiles(disks.get("c"), first.sealer(random), _ -> true).readSmall(KeyFiles.REPLACED_KEY, 99))
                .isEqualTo(renewed.bytes());
    }

    @ParameterizedTest
    @CsvSource({"abcS, b", "abcS, S", "abS, a", "abcd, d", "abcde, c"})
    void aPlaceThatFailsAtAnyStepIsLeftOutAndJoinsWhenItWorksAgain(String names, String failing) throws Exception {
        for (int step = 0; ; step++) {
            emptyDisks();
            arrange(start(key), names);
            KeyShares shares = start(key);
            var rule = files.get(failing)
                    .inject(_ -> true, new Fault.InputOutputError())
                    .after(step);
            arrange(shares, names);
            if (rule.fired() == 0) {
                assertThat(step).isGreaterThan(5);
                return;
            }
            assertThat(shares.failures()).containsOnlyKeys(failing);
            assertThat(isComplete(names.replace(failing, "")))
                    .as("step %d", step)
                    .isTrue();

            long operations = operations(names.replace(failing, ""));
            arrange(shares, names);
            assertThat(operations(names.replace(failing, "")))
                    .as("changes while it goes on failing")
                    .isEqualTo(operations);

            files.get(failing).clear();
            arrange(shares, names);
            requireSettled(names);
        }
    }

    private long operations(String names) {
        return each(names).stream()
                .mapToLong(name -> disks.get(name).operations())
                .sum();
    }

    @Test
    void nothingIsDestroyedWhileNoDirectoryTakesWrites() throws Exception {
        arrange(start(key), "abS");
        each("ab").forEach(name -> files.get(name).inject(_ -> true, new Fault.ReadOnly()));
        assertThatThrownBy(() -> arrange(start(key), "abS")).hasMessageContaining("no directory can keep");
        assertThat(isComplete("abS")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"abS, abS, true", "aAbcS, aAbS, true", "abS, abcS, false"})
    void aFullSystemPlaceExposesNoDriveWhileItsFormerShareIsEnough(String before, String after, boolean stays)
            throws Exception {
        long generation = arrange(start(key), before).generation();
        files.get("S").inject(Operation.WRITE, new Fault.NoSpace());
        KeyShares shares = start(key);
        for (int round = 0; round < 2; round++) {
            assertThat(arrange(shares, after).generation()).isEqualTo(stays ? generation : 0);
            assertThat(isComplete(stays ? after : after.replace("S", ""))).isTrue();
            assertThat(exposed.isEmpty()).isEqualTo(stays);
            assertThat(shares.failures()).containsOnlyKeys("S");
        }

        files.get("S").clear();
        arrange(shares, after);
        requireSettled(after);
    }

    @Test
    void noDriveEverGetsTwoSharesThatMatch() throws Exception {
        Map<String, List<KeyShare>> given = new TreeMap<>();
        KeyShares shares = start(key);
        for (String names : List.of("abcS", "aAbcS", "AbcS", "restart", "bcS", "abcS", "restart", "aAbcd")) {
            if (names.equals("restart")) {
                shares = start(key);
                continue;
            }
            String file = KeyShare.fileOf(arrange(shares, names).generation());
            for (String name : each(names)) {
                given.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
                        .add(KeyShare.decode(disks.get(name).readSmall(file, KeyFiles.MAX_BYTES))
                                .orElseThrow());
            }
        }
        given.values()
                .forEach(all -> all.forEach(one ->
                        assertThat(all).noneMatch(other -> one.openWith(other).isPresent())));
    }

    @Test
    void drivesThatLeaveAtDifferentTimesDoNotCombine() throws Exception {
        KeyShares shares = start(key);
        for (String names : List.of("abcdS", "abcS", "abS")) {
            arrange(shares, names);
        }
        assertThat(opens("cdS")).isFalse();
        assertThat(read("c").whyLost()).contains("the one in c", "one of a, b, S");
    }

    @Test
    void aDamagedOrMissingShareIsMadeAgain() throws Exception {
        KeyShares shares = start(key);
        for (String name : each("abS")) {
            FileSystem disk = disks.get(name);
            disk.replace(KeyShare.fileOf(arrange(shares, "abS").generation()), new byte[] {1});
            disk.delete(KeyShare.fileOf(arrange(shares, "abS").generation()));
            arrange(shares, "abS");
            requireSettled("abS");
        }
        assertThat(exposed).isEmpty();
    }

    @Test
    void anotherKeyIsNeverDestroyed() throws Exception {
        arrange(start(key), "abS");
        key.save(disks.get("c"));
        ClusterKey other = ClusterKey.make(random);
        arrange(start(other), "abcS");
        assertThat(opens("ab")).isTrue();
        assertThat(disks.get("c").list(""))
                .contains("cluster.key.replaced.sealed")
                .hasSize(2);
        assertThat(new KeyFiles(disks.get("c"), other.sealer(random), _ -> true).readSmall(KeyFiles.REPLACED_KEY, 99))
                .isEqualTo(key.bytes());
    }

    @Test
    void aCopyOfTheStoreOnOneDriveLeavesTheSystemPlaceAlone() throws Exception {
        arrange(start(key), "abS");
        arrange(new KeyShares(key, 0, false, random), "cS");
        requireSettled("abS");
    }

    @Test
    void aCopyOfTheStoreOnOtherDrivesSharesTheSystemPlaceWithIt() throws Exception {
        KeyShares original = start(key);
        long generation = arrange(original, "abS").generation();
        KeyShares copy = start(key);
        arrange(copy, "cdS");
        assertThat(isComplete("abS")).isTrue();
        assertThat(arrange(original, "abS").generation()).isEqualTo(generation);

        arrange(copy, "cS");
        requireSettled("abS");
    }

    @ParameterizedTest
    @CsvSource({
        "1, true, 0, false", "2, true, 1, true", "2, false, 0, false", "3, false, 1, true",
        "3, false, 2, false", "4, false, 2, true", "5, false, 4, false", "3, true, 2, true"
    })
    void theKeyIsSharedOnlyIfItSurvivesWithTheData(int drives, boolean hasSystem, int tolerated, boolean shared) {
        assertThat(KeyPlaces.whyWhole(drives, hasSystem, tolerated).isEmpty()).isEqualTo(shared);
    }

    @Test
    void aVolumeOverTwoDrivesJoinsThemIntoOnePlace() {
        Place both = new Place("ab", files.get("c"), Set.of("a", "b"), false, PendingCalls.Action::run);
        assertThat(KeyShares.byDrive(List.of(place("a"), place("d"), place("b"), both)))
                .containsExactly(List.of("d"), List.of("a", "b", "ab"));
    }

    @Test
    void aKeyThatLacksAVersionInUseIsNotWritten() throws IOException {
        key = renewed;
        KeyShares shares = start(renewed);
        arrange(shares, "abcS");

        assertThatThrownBy(() -> shares.follow(first)).hasMessageContaining("in use would be dropped");

        arrange(shares, "abcS");
        assertThat(isComplete("abcS")).isTrue();
    }
}

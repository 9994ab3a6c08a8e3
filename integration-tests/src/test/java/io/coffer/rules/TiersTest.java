package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every subject has a case in a fast tier, and every other test runs in a group that a workflow starts. */
final class TiersTest {
    /** The protective features and the parts of Raft, with the classes that must keep a case in a fast tier. */
    private static final String SUBJECTS = """
            Raft:                      RaftNodeTest PeersTest LeadershipCheckTest DurableAppendsTest
            links of Raft:             SteadyAppendsTest RaftLinkTest
            checkpoints:               CheckpointTransferTest CheckpointOffersTest
            copies of the metadata:    CopySetTest StaleCopyTest MetadataRotSim DifferingMembersTest
            rolling upgrades:          ClusterUpgradeTest ArchivedStoresIT
            faults of hosts and disks: ClusterFaultsIT PowerCutIT KilledServerIT RepairSim SitesSim SingleModelIT
            metadata backups:          RestoredStoreTest ClusterBackupTest RottenStoreTest
            recovery windows:          BucketViewsTest RollbacksTest WindowAlarmsTest
            locks and holds:           ObjectLockIT LockedVersionsSeededTest EventHoldsTest
            second factor:             SecondFactorTest SecondFactorGateTest MfaDeleteIT
            approvals and hardening:   ApprovalsTest HardeningTest BackupTargetTest
            permissions:               PrivilegeMatrixTest AdminPrivilegeMatrixTest ViewsTest
            audit log:                 AuditTrailTest AuditLogIT
            quotas:                    QuotasSim QuotaIT
            """;

    /** The packages without such a case, with the reason. */
    private static final Map<String, String> ONLY_SLOW = Map.ofEntries(
            Map.entry("io.coffer.gateway.feature.usage", "measures its scale; UsageRecordsTest has the behaviour"),
            Map.entry("io.coffer.harddisk", "holds modelled figures"),
            Map.entry("io.coffer.it.address", "needs keepalived on several hosts"),
            Map.entry("io.coffer.it.container", "needs the images"),
            Map.entry("io.coffer.it.fuzz", "repeats FrontEndsSeededTest over a network"),
            Map.entry("io.coffer.it.guide", "repeats the tests of operations with boto3"),
            Map.entry("io.coffer.it.memory", "loads all pools at once; each has its unit test"),
            Map.entry("io.coffer.it.orchestration", "needs Ansible and Kubernetes"),
            Map.entry("io.coffer.it.proxy", "needs nginx and HAProxy"),
            Map.entry("io.coffer.it.release", "needs the files of a release"),
            Map.entry("io.coffer.it.share", "needs Samba and NFS-Ganesha"),
            Map.entry("io.coffer.it.swift", "needs OpenStack's clients"),
            Map.entry("io.coffer.it.theft", "needs two hardened sites"));

    private static final Pattern TEST = Pattern.compile(".*/src/test/java/.*(Test|Sim|IT)\\.java");
    private static final Pattern TAG = Pattern.compile("@Tag\\(Suite\\.(\\w+)\\)");
    private static final Pattern TAGGED_CLASS = Pattern.compile("(?m)^@Tag\\(");
    private static final Pattern PAGE = Pattern.compile("\"(?:\\.\\./)*(docs/[\\w/-]+\\.md)\"");
    private static final Set<String> FAST = Set.of("quick", "ci");

    private final Checkout checkout = Checkout.here();

    private record TestClass(String name, String packageName, String source) {
        static TestClass of(Path file) {
            String path = file.toString().replaceAll(".*/src/test/java/|\\.java$", "");
            int slash = path.lastIndexOf('/');
            return new TestClass(
                    path.substring(slash + 1), path.substring(0, slash).replace('/', '.'), Checkout.read(file));
        }

        Set<String> tags() {
            return TAG.matcher(source)
                    .results()
                    .map(tag -> tag.group(1).toLowerCase(Locale.ROOT))
                    .collect(Collectors.toSet());
        }

        boolean hasFastCase() {
            return !TAGGED_CLASS.matcher(source).find() || tags().stream().anyMatch(FAST::contains);
        }
    }

    private List<TestClass> tests() {
        return checkout.files(name -> TEST.matcher(name).matches()).stream()
                .map(TestClass::of)
                .toList();
    }

    /** The patterns of each group in {@code .ci/groups}. */
    private Map<String, List<Pattern>> groups() {
        Map<String, List<Pattern>> groups = new LinkedHashMap<>();
        read(".ci/groups").lines().filter(line -> line.matches("[a-z].*")).forEach(line -> {
            List<String> words = List.of(line.split(" +"));
            words.stream()
                    .skip(1)
                    .map(glob -> Pattern.compile(glob.replace(".", "\\.").replace("*", ".*")))
                    .forEach(groups.computeIfAbsent(words.getFirst(), _ -> new ArrayList<>())::add);
        });
        return groups;
    }

    private String read(String file) {
        return Checkout.read(checkout.root.resolve(file));
    }

    @Test
    void eachProtectiveFeatureAndEachReplacedClassOfRatisHasAFastCase() {
        Stream<String> ofSubjects = SUBJECTS.lines().flatMap(line -> Stream.of(line.split(": +")[1].split(" ")));
        Stream<String> ofRatis =
                checkout.files(name -> name.matches(".*/src/main/java/org/apache/ratis/.*/[A-Z]\\w+\\.java")).stream()
                        .map(file -> file.getFileName().toString().replace(".java", "Test"));
        Set<String> fast = tests().stream()
                .filter(TestClass::hasFastCase)
                .map(TestClass::name)
                .collect(Collectors.toSet());

        assertThat(Stream.concat(ofSubjects, ofRatis).filter(name -> !fast.contains(name)))
                .as("classes that need a case with the tag CI, or without any")
                .isEmpty();
    }

    @Test
    void eachPackageOfTestsHasAFastCase() {
        Map<String, Boolean> packages = tests().stream()
                .collect(Collectors.toMap(TestClass::packageName, TestClass::hasFastCase, Boolean::logicalOr));
        packages.values().removeIf(isFast -> isFast);

        assertThat(packages.keySet())
                .as("packages without a case in a fast tier: move repetitions out, but no whole subject")
                .containsExactlyInAnyOrderElementsOf(ONLY_SLOW.keySet());
    }

    @Test
    void theTagsTheWorkflowAndTheManualHaveTheSameGroups() {
        Set<String> groups = groups().keySet();

        assertThat(tests().stream().flatMap(test -> test.tags().stream()).filter(tag -> !FAST.contains(tag)))
                .hasSameElementsAs(groups);
        assertThat(read(".github/workflows/slow.yml")).contains("group: [" + String.join(", ", groups) + "]");
        assertThat(read(".ci/run")).contains(String.join(" ", groups));
        assertThat(groups)
                .allSatisfy(
                        group -> assertThat(read("docs/internals/testing.md")).contains("\n| `" + group + "` |"));
    }

    @Test
    void eachPatternMatchesAFileAndEachSourceConcernsAGroup() {
        List<Pattern> patterns =
                groups().values().stream().flatMap(List::stream).toList();
        List<String> files = Stream.concat(
                        checkout.files(_ -> true).stream().map(checkout::name), Stream.of(".github/workflows/slow.yml"))
                .toList();

        assertThat(patterns).allMatch(pattern -> files.stream().anyMatch(pattern.asMatchPredicate()));
        assertThat(files.stream()
                        .filter(file -> file.contains("/src/main/"))
                        .filter(file -> patterns.stream()
                                .noneMatch(pattern -> pattern.matcher(file).matches())))
                .as("sources that concern no group in .ci/groups")
                .isEmpty();
    }

    @Test
    void aPageThatASlowTestReadsConcernsOneOfItsGroups() {
        Map<String, List<Pattern>> groups = groups();

        assertThat(tests().stream()
                        .filter(test -> !test.tags().isEmpty())
                        .flatMap(test -> PAGE.matcher(test.source())
                                .results()
                                .map(page -> page.group(1))
                                .filter(page -> test.tags().stream()
                                        .flatMap(tag -> groups.getOrDefault(tag, List.of()).stream())
                                        .noneMatch(
                                                pattern -> pattern.matcher(page).matches()))
                                .map(page -> test.name() + ": " + page)))
                .as("pages that .ci/groups lacks")
                .isEmpty();
    }
}

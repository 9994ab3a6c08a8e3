package io.coffer.rules;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.outbound.PooledClient;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The allowed dependencies that Maven does not enforce: between packages, and on libraries. */
final class ArchitectureTest {
    static final JavaClasses COFFER = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/test-classes/") && !location.contains("-tests.jar"))
            .withImportOption(location -> !location.contains("/test-edits/"))
            .importPackages("io.coffer");

    private static final PackageTable TABLE = PackageTable.of(Checkout.here());

    /** The beginnings of the paths that each module of the gateway may have. */
    private static final Map<String, String> GATEWAY_PACKAGES = Map.of(
            "core", "core/",
            "store", "store/|access/",
            "s3", "api/package-info|api/s3/(?!operation/feature/)",
            "features", "feature/|api/s3/operation/feature/",
            "protocols", "api/(?!s3/|admin/|console/)\\w+/",
            "admin", "api/admin/|api/console/",
            "server", "[^/]+$");

    private static final Pattern FRONT_END_OR_FEATURE =
            Pattern.compile("io\\.coffer\\.gateway\\.(api|feature)\\.([a-z0-9]+)\\.");

    private static final Set<String> NEIGHBOURS = Set.of(
            "minio uses s3", // Both are served at one address, and parse requests alike.
            "console uses s3", // It passes the requests of sessions to the same pipeline.
            "bridge uses s3", // It passes the work of other protocols to the same pipeline.
            "swift uses bridge", // It translates its requests into those of S3.
            "sftp uses bridge",
            "admin uses bridge", // It creates the bucket of a backup target as S3 does.
            "sftp uses files",
            "admin uses web", // It sends downloads as a delivery host does.
            "alert uses health", // It announces the alarms.
            "acme uses domain", // It orders certificates for custom domains.
            "backuptarget uses health", // A target must be fit, and gets a quota.
            "backuptarget uses quota",
            "hardening uses alert", // The review draws on other features.
            "hardening uses backuptarget",
            "hardening uses config",
            "hardening uses health",
            "hardening uses replication",
            "hardening uses upgrade",
            "health uses acme", // Alarms draw on other features.
            "health uses delivery",
            "health uses domain",
            "health uses durability",
            "health uses history",
            "health uses inspect",
            "health uses renewal",
            "host uses health", // A drain is forecast from the reports of the dataservers.
            "recovery uses delivery", // An undeletion must not publish a bucket through its delivery host.
            "recovery uses verify", // A rollback restores no lost bytes.
            "replication uses delivery", // A pair copies the links of buckets.
            "upgrade uses health", // An upgrade waits for a backup.
            "website uses delivery");

    /** The packages ({@code ..} at the end) and single classes that each name in the table's last column stands for. */
    private static final Map<String, Set<String>> LIBRARIES = Map.ofEntries(
            Map.entry("Netty", Set.of("io.netty..")),
            Map.entry("Ratis", Set.of("org.apache.ratis..")),
            Map.entry("RocksDB", Set.of("org.rocksdb..")),
            Map.entry(
                    "Jackson",
                    Set.of("tools.jackson..", "com.fasterxml.jackson..", "com.ctc.wstx..", "org.codehaus.stax2..")),
            Map.entry("protobuf", Set.of("com.google.protobuf..", "io.coffer.proto..")),
            Map.entry("gRPC", Set.of("io.grpc..")),
            Map.entry("Bouncy Castle", Set.of("org.bouncycastle..")),
            Map.entry("OpenTelemetry", Set.of("io.opentelemetry..")),
            Map.entry("Nimbus JOSE", Set.of("com.nimbusds..")),
            Map.entry("ZXing", Set.of("com.google.zxing..")),
            Map.entry("acme4j", Set.of("org.shredzone.acme4j..")),
            Map.entry("MINA SSHD", Set.of("org.apache.sshd..")),
            Map.entry("UnboundID", Set.of("com.unboundid..")),
            Map.entry("Jakarta Mail", Set.of("jakarta.mail..", "org.eclipse.angus..")),
            Map.entry(
                    "broker clients",
                    Set.of("org.apache.kafka..", "com.rabbitmq..", "io.nats..", "com.hivemq..", "io.reactivex..")),
            Map.entry("AWS SDK", Set.of("software.amazon.awssdk..", "org.apache.hc..")),
            Map.entry("Conscrypt", Set.of("org.conscrypt..")),
            Map.entry("Zstandard", Set.of("com.github.luben.zstd..")),
            Map.entry("Caffeine", Set.of("com.github.benmanes.caffeine..")),
            Map.entry("picocli", Set.of("picocli..")),
            Map.entry(
                    "java.nio.file",
                    Set.of(
                            "java.nio.file..",
                            "java.nio.channels.FileChannel",
                            "java.io.RandomAccessFile",
                            "java.io.FileInputStream",
                            "java.io.FileOutputStream",
                            "java.io.FileReader",
                            "java.io.FileWriter")));

    /**
     * The classes that the replicated state machine must not use, because they give different answers on each replica.
     */
    private static final String[] THE_WORLD = {
        "java.io.",
        "java.net.",
        "java.nio.channels.",
        "java.nio.file.",
        "java.security.SecureRandom",
        "java.time.Clock",
        "java.time.InstantSource",
        "java.util.Random",
        "java.util.SplittableRandom",
        "java.util.concurrent.",
        "java.util.random.",
        "java.lang.Process",
        "java.lang.Thread",
    };

    @Test
    void theImportSeesEveryServer() {
        assertThat(Stream.of("common", "gateway", "metaserver", "dataserver", "deploy"))
                .allSatisfy(module -> assertThat(COFFER.containPackage("io.coffer." + module))
                        .as(module)
                        .isTrue());
    }

    @Test
    void packagesHaveNoCycles() {
        check(slices().matching("io.coffer.(**)").should().beFreeOfCycles());
    }

    /** Operations know the request, but only {@code gateway.access.auth} identifies senders and decides on access. */
    @Test
    void operationsDoNotKnowHowRequestsAreAllowed() {
        check(noClasses()
                .that()
                .resideInAnyPackage(packages("gateway.api.s3"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages("gateway.access.auth")));
    }

    /** Maven keeps the other layers apart. */
    @ParameterizedTest
    @CsvSource({"gateway.store, gateway.access", "gateway.feature, gateway.api"})
    void aLayerDoesNotUseTheOneAboveItInItsModule(String lower, String upper) {
        check(noClasses()
                .that()
                .resideInAnyPackage(packages(lower))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages(upper)));
    }

    @Test
    void eachModuleOfTheGatewayHasOnlyItsOwnPackages() {
        Checkout checkout = Checkout.here();
        assertThat(checkout.mainSources().stream().map(checkout::name).filter(name -> name.startsWith("gateway/")))
                .allMatch(name -> GATEWAY_PACKAGES.entrySet().stream()
                        .anyMatch(module -> name.matches("gateway/%s/src/main/java/io/coffer/gateway/(%s).*"
                                .formatted(module.getKey(), module.getValue()))));
    }

    @Test
    void frontEndsAndFeaturesUseTheirNeighboursOnlyWhereListed() {
        Set<String> used = new TreeSet<>();
        for (JavaClass user : COFFER) {
            Matcher from = FRONT_END_OR_FEATURE.matcher(user.getName());
            if (!from.lookingAt()) {
                continue;
            }
            for (Dependency use : user.getDirectDependenciesFromSelf()) {
                Matcher to = FRONT_END_OR_FEATURE.matcher(use.getTargetClass().getName());
                if (to.lookingAt()
                        && to.group(1).equals(from.group(1))
                        && !to.group(2).equals(from.group(2))) {
                    used.add(from.group(2) + " uses " + to.group(2));
                }
            }
        }
        assertThat(used).containsExactlyInAnyOrderElementsOf(NEIGHBOURS);
    }

    @Test
    void namedValuesAreWrittenThroughOneClass() {
        check(noClasses()
                .that()
                .doNotBelongToAnyOf(NamedValue.class, ClusterCommand.SetDocument.class)
                .should()
                .callConstructor(ClusterCommand.SetDocument.class, String.class, long.class, ByteBuffer.class));
    }

    /** A short constructor for tests belongs in a fixture, such as {@code TestValues}. Libraries call the empty and the longest one by reflection. */
    @Test
    void everyShortConstructorHasACaller() {
        assertThat(COFFER.stream()
                        .flatMap(type -> type.getConstructors().stream())
                        .filter(one -> !one.getParameters().isEmpty()
                                && one.getAccessesToSelf().isEmpty())
                        .filter(one -> one.getOwner().getConstructors().stream()
                                .anyMatch(other -> other.getParameters().size()
                                        > one.getParameters().size())))
                .isEmpty();
    }

    /** Jackson's defaults keep the last of two members with one name, which can drop a statement of a policy. */
    @Test
    void jsonFromClientsIsReadByTheStrictReader() {
        Set<String> readers = new TreeSet<>();
        for (JavaClass user : COFFER.that(resideInAnyPackage(packages("gateway", "deploy")))) {
            for (JavaAccess<?> use : user.getAccessesFromSelf()) {
                if (use.getTargetOwner().getName().matches("tools\\.jackson\\..*(Mapper|Reader|Factory)")
                        && use.getName().matches("read.*|create.*Parser")) {
                    readers.add(outermost(user).getSimpleName());
                }
            }
        }
        assertThat(readers)
                .containsExactlyInAnyOrder(
                        "JsonReader",
                        "JsonValue",
                        "AdminClient", // It and the next three read the answers of servers.
                        "StoreClient",
                        "ApiServer",
                        "VaultClient",
                        "DiskList", // It reads the configuration of its host.
                        "ClusterLayout", // It and the next ones read their own stored data.
                        "DriveHistory",
                        "Allowance",
                        "Author",
                        "Issuer",
                        "StoredInventories",
                        "Incidents",
                        "KnownTarget",
                        "EventRules",
                        "SetAsideEvent",
                        "Remotes",
                        "RemoteClaims",
                        "TierLocks",
                        "TierOwner",
                        "TierState",
                        "Pairing",
                        "PairProgress",
                        "PairCalls", // It and the next one also read what a FULL operator has encrypted.
                        "ItemFields",
                        "ReplicationProgress",
                        "Adoption",
                        "EventTargets");
    }

    /** A second copy of the rules could call a member complete that lacks an acknowledged extent. */
    @Test
    void dataserversLeaveTheRulesOfCompletenessToOneClass() {
        check(noClasses()
                .that()
                .resideInAnyPackage(packages("dataserver"))
                .and()
                .doNotHaveSimpleName("DoubtfulMembers") // It only ever reports a member as incomplete.
                .should()
                .callMethodWhere(describe(
                        "reads a write quorum or the completeness of a move, which Completeness evaluates",
                        call -> Set.of("writeQuorum", "previousComplete").contains(call.getName()))));
    }

    @Test
    void oneClassBuildsTheHttpClientOfTheJdk() {
        check(noClasses()
                .that()
                .doNotBelongToAnyOf(PooledClient.class)
                .and()
                .haveNameNotMatching(".*\\.AcmeSession\\$Response") // It only names the version of HTTP.
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(HttpClient.class));
    }

    static Stream<String> libraries() {
        return LIBRARIES.keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void onlyThePackagesThatTheTableNamesUse(String library) {
        check(noClasses()
                .that()
                .resideOutsideOfPackages(TABLE.usersOf(library))
                .and()
                .resideOutsideOfPackage("io.coffer.proto..")
                .should()
                .dependOnClassesThat(describe("belong to " + library, used -> isIn(library, used))));
    }

    @Test
    void theTableNamesOnlyLibrariesThatAreWatched() {
        assertThat(TABLE.rows().values().stream().flatMap(row -> row.libraries().stream()))
                .isSubsetOf(LIBRARIES.keySet());
    }

    private static boolean isIn(String library, JavaClass used) {
        return LIBRARIES.get(library).stream()
                .anyMatch(member -> member.endsWith("..")
                        ? used.getName().startsWith(member.substring(0, member.length() - 1))
                        : used.getName().equals(member));
    }

    @Test
    void stateAndRulesDoNotAskTheWorld() {
        check(classes()
                .that()
                .resideInAnyPackage(packages("metaserver.state", "metaserver.rules"))
                .should(notAskTheWorld()));
    }

    private static ArchCondition<JavaClass> notAskTheWorld() {
        return new ArchCondition<>("have no clock, random, thread or I/O") {
            @Override
            public void check(JavaClass user, ConditionEvents events) {
                for (Dependency use : user.getDirectDependenciesFromSelf()) {
                    String name = use.getTargetClass().getName();
                    boolean exception = use.getTargetClass().isAssignableTo(Throwable.class);
                    if (!exception && Arrays.stream(THE_WORLD).anyMatch(name::startsWith)) {
                        events.add(SimpleConditionEvent.violated(user, use.getDescription()));
                    }
                }
                for (JavaCall<?> call : user.getMethodCallsFromSelf()) {
                    JavaClass owner = call.getTargetOwner();
                    String method = call.getName();
                    if (owner.isEquivalentTo(System.class) && !method.equals("arraycopy")
                            || owner.isEquivalentTo(UUID.class) && method.equals("randomUUID")
                            || owner.isEquivalentTo(Math.class) && method.equals("random")
                            || owner.isEquivalentTo(Instant.class) && method.equals("now")
                            || owner.isEquivalentTo(Clock.class)) {
                        events.add(SimpleConditionEvent.violated(user, call.getDescription()));
                    }
                }
            }
        };
    }

    @Test
    void operationsDoNotKnowOneAnother() {
        check(classes()
                .that(describe("are operations", ArchitectureTest::isOperation))
                .should(new ArchCondition<>("not depend on another operation") {
                    @Override
                    public void check(JavaClass operation, ConditionEvents events) {
                        for (Dependency use : operation.getDirectDependenciesFromSelf()) {
                            JavaClass other = outermost(use.getTargetClass());
                            if (isOperation(other) && !other.equals(operation)) {
                                events.add(SimpleConditionEvent.violated(operation, use.getDescription()));
                            }
                        }
                    }
                }));
    }

    private static boolean isOperation(JavaClass candidate) {
        return !candidate.isInterface()
                && candidate.isAssignableTo("io.coffer.gateway.api.s3.operation.Operation")
                && candidate.getPackageName().startsWith("io.coffer.gateway.api.s3.operation");
    }

    private static JavaClass outermost(JavaClass inner) {
        return inner.getEnclosingClass().map(ArchitectureTest::outermost).orElse(inner);
    }

    @Test
    void noClassHidesItsJobBehindAVagueName() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("io.coffer.proto..")
                .should()
                .haveNameMatching(".*[.$]([A-Za-z0-9]*)(Manager|Helper|Helpers|Util|Utils|Impl|Base)")
                .because("a name should say what the class does"));
    }

    /** The patterns of these packages with their subpackages. Fails if one is missing, because a rule about it would check nothing. */
    private static String[] packages(String... names) {
        assertThat(names).allMatch(name -> COFFER.containPackage("io.coffer." + name), "is a package that exists");
        return Arrays.stream(names).map(name -> "io.coffer." + name + "..").toArray(String[]::new);
    }

    private static void check(ArchRule rule) {
        rule.check(COFFER);
    }
}

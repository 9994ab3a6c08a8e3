package io.coffer.gateway.api.iam;

import static io.coffer.gateway.api.iam.query.QueryClient.first;
import static io.coffer.gateway.api.iam.query.QueryClient.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.api.iam.query.QueryClient.Key;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every kind of caller tries every action. The calls are in an order in which each succeeds only if the ones before it took effect exactly
 * once, so a refused call that changed something makes the permitted one fail.
 */
class IamMatrixTest extends IamFixture {
    /** An action, the resource that it is authorised on, and its parameters. */
    private static final String CALLS = """
            CreatePolicy policy/p/data PolicyName=data Path=/p/ PolicyDocument=$DOC
            GetPolicy policy/p/data PolicyArn=$POLICY
            ListPolicies policy/p/ PathPrefix=/p/
            CreatePolicyVersion policy/p/data PolicyArn=$POLICY PolicyDocument=$DOC
            GetPolicyVersion policy/p/data PolicyArn=$POLICY VersionId=v2
            ListPolicyVersions policy/p/data PolicyArn=$POLICY
            SetDefaultPolicyVersion policy/p/data PolicyArn=$POLICY VersionId=v2
            DeletePolicyVersion policy/p/data PolicyArn=$POLICY VersionId=v1
            CreateUser user/p/x UserName=x Path=/p/
            CreateGroup group/p/x GroupName=x Path=/p/
            CreateRole role/p/x RoleName=x Path=/p/ AssumeRolePolicyDocument=$TRUST
            CreateOpenIDConnectProvider oidc-provider/127.0.0.1/x Url=https://127.0.0.1/x
            Get{User,Group,Role} {kind}/p/x {Kind}Name=x
            List{User,Group,Role}s {kind}/
            Update{User,Group,Role} {kind}/p/x {Kind}Name=x
            Put{User,Group,Role}Policy {kind}/p/x {Kind}Name=x PolicyName=i PolicyDocument=$DOC
            Get{User,Group,Role}Policy {kind}/p/x {Kind}Name=x PolicyName=i
            List{User,Group,Role}Policies {kind}/p/x {Kind}Name=x
            Delete{User,Group,Role}Policy {kind}/p/x {Kind}Name=x PolicyName=i
            Attach{User,Group,Role}Policy {kind}/p/x {Kind}Name=x PolicyArn=$POLICY
            ListAttached{User,Group,Role}Policies {kind}/p/x {Kind}Name=x
            ListEntitiesForPolicy policy/p/data PolicyArn=$POLICY
            Detach{User,Group,Role}Policy {kind}/p/x {Kind}Name=x PolicyArn=$POLICY
            Put{User,Role}PermissionsBoundary {kind}/p/x {Kind}Name=x PermissionsBoundary=$POLICY
            Delete{User,Role}PermissionsBoundary {kind}/p/x {Kind}Name=x
            Tag{User,Role} {kind}/p/x {Kind}Name=x Tags.member.1.Key=k
            List{User,Role}Tags {kind}/p/x {Kind}Name=x
            Untag{User,Role} {kind}/p/x {Kind}Name=x TagKeys.member.1=k
            TagPolicy policy/p/data PolicyArn=$POLICY Tags.member.1.Key=k
            ListPolicyTags policy/p/data PolicyArn=$POLICY
            UntagPolicy policy/p/data PolicyArn=$POLICY TagKeys.member.1=k
            UpdateRoleDescription role/p/x RoleName=x Description=d
            UpdateAssumeRolePolicy role/p/x RoleName=x PolicyDocument=$TRUST
            AddUserToGroup group/p/x GroupName=x UserName=x
            ListGroupsForUser user/p/x UserName=x
            RemoveUserFromGroup group/p/x GroupName=x UserName=x
            CreateAccessKey user/p/x UserName=x
            ListAccessKeys user/p/x UserName=x
            UpdateAccessKey user/p/x UserName=x AccessKeyId=$KEY Status=Inactive
            GetAccessKeyLastUsed user/p/x AccessKeyId=$KEY
            DeleteAccessKey user/p/x UserName=x AccessKeyId=$KEY
            CreateLoginProfile user/p/x UserName=x Password=long-enough
            GetLoginProfile user/p/x UserName=x
            UpdateLoginProfile user/p/x UserName=x PasswordResetRequired=true
            DeleteLoginProfile user/p/x UserName=x
            UploadSSHPublicKey user/p/x UserName=x SSHPublicKeyBody=$SSH
            GetSSHPublicKey user/p/x UserName=x SSHPublicKeyId=APKA400A72E24155314C Encoding=SSH
            UpdateSSHPublicKey user/p/x UserName=x SSHPublicKeyId=APKA400A72E24155314C Status=Inactive
            DeleteSSHPublicKey user/p/x UserName=x SSHPublicKeyId=APKA400A72E24155314C
            GetOpenIDConnectProvider oidc-provider/127.0.0.1/x $PROVIDER
            ListOpenIDConnectProviders oidc-provider/
            AddClientIDToOpenIDConnectProvider oidc-provider/127.0.0.1/x $PROVIDER ClientID=c
            RemoveClientIDFromOpenIDConnectProvider oidc-provider/127.0.0.1/x $PROVIDER ClientID=c
            UpdateOpenIDConnectProviderThumbprint oidc-provider/127.0.0.1/x $PROVIDER ThumbprintList=
            TagOpenIDConnectProvider oidc-provider/127.0.0.1/x $PROVIDER Tags.member.1.Key=k
            ListOpenIDConnectProviderTags oidc-provider/127.0.0.1/x $PROVIDER
            UntagOpenIDConnectProvider oidc-provider/127.0.0.1/x $PROVIDER TagKeys.member.1=k
            SimulatePrincipalPolicy user/p/x PolicySourceArn=$ARNuser/p/x ActionNames.member.1=s3:GetObject
            SimulateCustomPolicy * PolicyInputList.member.1=$DOC ActionNames.member.1=s3:GetObject
            GetAccountSummary *
            GetAccountAuthorizationDetails *
            ListAccountAliases *
            ListInstanceProfiles *
            CreateVirtualMFADevice mfa/p/phone VirtualMFADeviceName=phone Path=/p/
            EnableMFADevice user/p/x UserName=x SerialNumber=$ARNmfa/p/phone AuthenticationCode1=$CODE0 AuthenticationCode2=$CODE1
            ResyncMFADevice user/p/x UserName=x SerialNumber=$ARNmfa/p/phone AuthenticationCode1=$CODE2 AuthenticationCode2=$CODE3
            ListVirtualMFADevices *
            DeactivateMFADevice user/p/x UserName=x SerialNumber=$ARNmfa/p/phone
            DeleteVirtualMFADevice mfa/p/phone SerialNumber=$ARNmfa/p/phone
            ListInstanceProfilesForRole role/p/x RoleName=x
            List{SSHPublicKeys,MFADevices,SigningCertificates,ServiceSpecificCredentials} user/p/x UserName=x
            Delete{User,Group,Role} {kind}/p/x {Kind}Name=x
            DeleteOpenIDConnectProvider oidc-provider/127.0.0.1/x $PROVIDER
            DeletePolicy policy/p/data PolicyArn=$POLICY
            """;

    private static final Pattern CHOICE = Pattern.compile("\\{([A-Za-z]+(?:,[A-Za-z]+)+)}");
    private static final Set<String> CREATIONS = Set.of(
            "CreatePolicy",
            "CreateVirtualMFADevice",
            "CreateUser",
            "CreateGroup",
            "CreateRole",
            "CreateOpenIDConnectProvider");

    private String madeKey = "";
    private TotpSecret seed = new TotpSecret("");

    enum Permitted {
        ROOT,
        USER_WITH_JUST_THAT_ACTION,
        ROLE_SESSION_WITH_JUST_THAT_ACTION
    }

    private record Call(String action, String resource, List<String> pairs) {}

    private static List<Call> calls() {
        return CALLS.lines()
                .flatMap(line -> {
                    Matcher choice = CHOICE.matcher(line);
                    return !choice.find()
                            ? Stream.of(line)
                            : Stream.of(choice.group(1).split(",", -1))
                                    .map(kind -> line.replace(choice.group(), kind)
                                            .replace("{Kind}", kind)
                                            .replace("{kind}", kind.toLowerCase(Locale.ROOT)));
                })
                .map(line -> List.of(line.split(" ", -1)))
                .map(words -> new Call(
                        words.get(0),
                        words.get(1).equals("*") ? "*" : ARN + words.get(1),
                        words.subList(2, words.size())))
                .toList();
    }

    private String[] parameters(Call call) {
        return call.pairs().stream()
                .map(pair -> pair.replace("$PROVIDER", "OpenIDConnectProviderArn=$ARNoidc-provider/127.0.0.1/x")
                        .replace("$POLICY", "$ARNpolicy/p/data")
                        .replace("$ARN", ARN)
                        .replace("$DOC", EVERYTHING)
                        .replace("$TRUST", TRUST)
                        .replace(
                                "$SSH",
                                "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIP2z7Xetty+CSSwqojVxqXcA2LVyhStM8rmObDE4AtQ1")
                        .replace("$KEY", madeKey))
                .map(pair -> Pattern.compile("\\$CODE(.)")
                        .matcher(pair)
                        .replaceAll(step -> seed.code(now / TotpSecret.STEP_MILLIS + Integer.parseInt(step.group(1)))))
                .flatMap(pair -> Stream.of(pair.split("=", 2)))
                .toArray(String[]::new);
    }

    /** ChangePassword acts only on the caller, and has its own tests. */
    @Test
    void everyActionIsTriedAndDocumented() throws IOException {
        assertThat(Stream.concat(calls().stream().map(Call::action), Stream.of("ChangePassword")))
                .containsExactlyInAnyOrderElementsOf(api.actions().keySet());
        assertThat(Files.readString(Path.of("../../docs/reference/iam.md")).split("\\W+", -1))
                .containsAll(api.actions().keySet());
    }

    @ParameterizedTest
    @EnumSource
    void onlyThePermittedCallerSucceeds(Permitted permitted) throws RequestException {
        Key exact = permitted == Permitted.ROLE_SESSION_WITH_JUST_THAT_ACTION ? roleSession("exact") : user("exact");
        Map<String, Key> refused = permitted == Permitted.ROOT ? refusedCallers() : Map.of();
        for (Call call : calls()) {
            String action = "iam:" + call.action();
            String[] parameters = parameters(call);
            if (permitted == Permitted.ROOT) {
                grant("User", "denied", allow("*", "*"), deny(action, call.resource()));
                grant("User", "all-but", allow(action, "*").replace("Action", "NotAction"));
                grant("User", "elsewhere", allow(action, ARN + "*/q/*"));
                refused.forEach((who, key) -> assertThat(tried(key, call.action(), parameters))
                        .as("%s by %s", action, who)
                        .isEqualTo(DENIED));
                assertThat(tried(null, call.action(), parameters)).isEqualTo("403 MissingAuthenticationToken");
                requireNothingForAnotherAccount(call, parameters);
            } else {
                grant(exact.token() == null ? "User" : "Role", "exact", allow(action, call.resource()));
            }

            events.clear();
            FakeExchange answer = call(permitted == Permitted.ROOT ? root : exact, call.action(), parameters);

            assertThat(answer.status()).as("%s: %s", action, answer.text()).isEqualTo(200);
            boolean reads = call.action().matches("(Get|List|Simulate).*");
            assertThat(events)
                    .as(action)
                    .extracting(AuditEvent::target)
                    .isEqualTo(reads ? List.of() : List.of(call.resource()));
            if (call.action().equals("CreateAccessKey")) {
                madeKey = first(answer, "AccessKeyId");
            } else if (call.action().equals("CreateVirtualMFADevice")) {
                seed = new TotpSecret(new String(
                        Base64.getDecoder().decode(first(answer, "Base32StringSeed")), StandardCharsets.US_ASCII));
            }
        }
    }

    private Map<String, Key> refusedCallers() throws RequestException {
        Key admin = user("admin", allow("*", "*"));
        Key bounded = user("bounded", allow("*", "*"));
        ok("PutUserPermissionsBoundary", "UserName", "bounded", "PermissionsBoundary", BUILT_IN + "AmazonS3FullAccess");
        return Map.of(
                "a user without a policy", user("nothing"),
                "a user with an explicit deny", user("denied"),
                "a user with all other actions", user("all-but"),
                "a user with the action on other resources", user("elsewhere"),
                "an administrator whose boundary is S3", bounded,
                "an administrator's session", session(admin),
                "the root's session", session(root),
                "a root key that is limited to S3", key(ACCOUNT, "", policy(allow("s3:*", "*"))),
                "a session of a role without a policy", roleSession("nothing"));
    }

    /** The root of another account acts in its own account, which has nothing in it. */
    private void requireNothingForAnotherAccount(Call call, String[] parameters) {
        if (CREATIONS.contains(call.action())) {
            return;
        }
        FakeExchange answer = call(otherRoot, call.action(), parameters);
        if (call.resource().endsWith("/") || call.resource().equals("*")) {
            assertThat(answer.text()).as(call.action()).doesNotContain(ACCOUNT.value());
        } else {
            assertThat(outcome(answer)).as(call.action()).isIn(DENIED, MISSING);
        }
    }
}

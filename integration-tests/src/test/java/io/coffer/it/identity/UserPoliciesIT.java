package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKey;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;

/** Tests users' policies with S3 operations that need permissions beyond their own target. */
@ExtendWith(StoreExtension.class)
class UserPoliciesIT {
    private static final String METHOD = "x-amz-server-side-encryption";

    private final Store root;
    private final Store account;
    private final IamClient iam;
    private final String bucket;
    private final List<Store> users = new ArrayList<>();

    UserPoliciesIT(Store store) {
        root = store;
        account = store.newAccount();
        bucket = account.newBucket();
        iam = IamClient.builder()
                .endpointOverride(account.endpoint())
                .region(Region.AWS_GLOBAL)
                .credentialsProvider(account.credentials())
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }

    @AfterEach
    void close() {
        users.forEach(Store::close);
        iam.close();
        account.close();
    }

    /** {@code @} stands for the ARN of the bucket. */
    private String document(String... statements) {
        return ("{'Version':'2012-10-17','Statement':[{" + String.join("},{", statements) + "}]}")
                .replace("@", "arn:aws:s3:::" + bucket)
                .replace('\'', '"');
    }

    private static String allow(String actions, String resource) {
        return "'Effect':'Allow','Action':['" + actions.replace(" ", "','") + "'],'Resource':'" + resource + "'";
    }

    private Store user(String name, String... statements) {
        iam.createUser(r -> r.userName(name));
        if (statements.length > 0) {
            iam.putUserPolicy(r -> r.userName(name).policyName("own").policyDocument(document(statements)));
        }
        AccessKey key = iam.createAccessKey(r -> r.userName(name)).accessKey();
        users.add(new Store(account.endpoint(), account.adminEndpoint(), key.accessKeyId(), key.secretAccessKey()));
        return users.getLast();
    }

    private RawRequest onObject(Store who, String method, String key) {
        return who.request(method, "/" + bucket + "/" + key);
    }

    private void put(String key) {
        account.s3().putObject(r -> r.bucket(bucket).key(key), RequestBody.fromString(key));
    }

    private static int status(RawRequest request) {
        return request.send().status();
    }

    @Test
    void aUserIsConfinedToItsFolderInListingsCopiesAndDeletions() {
        Store ann = user(
                "ann",
                allow("s3:ListBucket", "@") + ",'Condition':{'StringLike':{'s3:prefix':'${aws:username}/*'}}",
                allow("s3:*", "@/${aws:username}/*"));
        put("ann/a");
        put("bob/b");
        assertThat(status(ann.request("GET", "/"))).isEqualTo(403);
        assertThat(status(ann.request("GET", "/" + bucket))).isEqualTo(403);
        assertThat(ann.s3().listObjectsV2(r -> r.bucket(bucket).prefix("ann/")).keyCount())
                .isEqualTo(1);
        assertThat(status(onObject(ann, "HEAD", "ann/missing"))).isEqualTo(404);
        assertThat(status(onObject(ann, "HEAD", "bob/missing"))).isEqualTo(403);
        assertThat(List.of("ann/a", "ann/missing", "bob/b", "bob/missing"))
                .extracting(source ->
                        status(onObject(ann, "PUT", "ann/copy").header("x-amz-copy-source", bucket + "/" + source)))
                .containsExactly(200, 404, 403, 403);

        DeleteObjectsResponse deleted = ann.s3()
                .deleteObjects(r -> r.bucket(bucket)
                        .delete(d -> d.objects(
                                ObjectIdentifier.builder().key("ann/a").build(),
                                ObjectIdentifier.builder().key("bob/b").build())));
        assertThat(deleted.deleted()).extracting(DeletedObject::key).containsExactly("ann/a");
        assertThat(deleted.errors()).extracting(S3Error::code).containsExactly("AccessDenied");
        assertThat(status(onObject(account, "HEAD", "bob/b"))).isEqualTo(200);
    }

    @Test
    void whatANewBucketIsGivenTakesPermissionsOfItsOwn() {
        Store maker = user("maker", allow("s3:CreateBucket s3:PutBucketOwnershipControls", "@-*"));
        String name = "/" + bucket + "-new";
        assertThat(status(maker.request("PUT", "/" + account.freshName()))).isEqualTo(403);
        assertThat(status(maker.request("PUT", name).header("x-amz-bucket-object-lock-enabled", "true")))
                .isEqualTo(403);
        assertThat(status(withPublicList(maker, name))).isEqualTo(403);
        assertThat(status(account.request("HEAD", name))).isEqualTo(404);
        assertThat(status(maker.request("PUT", name).header("x-amz-acl", "private")))
                .isEqualTo(200);
        assertThat(status(account.request("HEAD", name))).isEqualTo(200);
        assertThat(status(maker.request("HEAD", name)))
                .as("making a bucket gives no rights in it")
                .isEqualTo(403);

        String listed = "/" + bucket + "-listed";
        assertThat(status(withPublicList(account, listed))).isEqualTo(200);
        assertThat(status(maker.request("PUT", listed)))
                .as("creating it again would reset its list")
                .isEqualTo(409);
        assertThat(account.request("GET", listed + "?acl").send().text()).contains("AllUsers");
    }

    private static RawRequest withPublicList(Store who, String bucket) {
        return who.request("PUT", bucket)
                .header("x-amz-object-ownership", "ObjectWriter")
                .header("x-amz-acl", "public-read");
    }

    @Test
    void aConditionSeesTheLocationOfANewBucket() {
        Store maker = user(
                "maker",
                allow("s3:CreateBucket", "*") + ",'Condition':{'StringEquals':{'s3:LocationConstraint':'eu-west-1'}}");
        String name = "/" + account.freshName();
        String body =
                "<CreateBucketConfiguration><LocationConstraint>%s</LocationConstraint></CreateBucketConfiguration>";
        assertThat(status(maker.request("PUT", name))).isEqualTo(403);
        assertThat(status(maker.request("PUT", name).body(body.formatted("eu-west-2"))))
                .isEqualTo(403);
        assertThat(status(maker.request("PUT", name).body(body.formatted("eu-west-1"))))
                .isEqualTo(200);
    }

    @Test
    void aBucketPolicyNamesUsersThatExistAndLocksOutAllButTheRoot() {
        String iamArn = "arn:aws:iam::" + account.accountId() + ":";
        String policy = document(
                allow("s3:GetObject", "@/*") + ",'Principal':{'AWS':['" + iamArn + "user/ann','" + iamArn
                        + "role/job']}",
                "'Effect':'Deny','Principal':'*','Action':'s3:*','Resource':'@'");
        Store ann = user("ann");
        Store admin = user("admin", allow("s3:*", "@"));
        put("k");
        assertThatThrownBy(
                        () -> account.s3().putBucketPolicy(r -> r.bucket(bucket).policy(policy)))
                .hasMessageContaining("Invalid principal");
        iam.createRole(r -> r.roleName("job")
                .assumeRolePolicyDocument(document(
                        "'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'" + iamArn + "root'}")));
        assertThat(status(onObject(ann, "GET", "k"))).isEqualTo(403);
        admin.s3().putBucketPolicy(r -> r.bucket(bucket).policy(policy));
        assertThat(status(onObject(ann, "GET", "k"))).isEqualTo(200);
        assertThat(status(onObject(admin, "GET", "k"))).isEqualTo(403);
        assertThat(status(admin.request("DELETE", "/" + bucket + "?policy"))).isEqualTo(403);
        assertThat(status(account.request("DELETE", "/" + bucket + "?policy"))).isEqualTo(204);
    }

    @Test
    void aKeyOfTheKeyStoreTakesAPolicyUnlessItServesEveryAccount() {
        String alias = bucket + "-key";
        String key = root.newKey(alias);
        RawResponse shared = root.admin("POST", "/v1/kms/keys/" + key + "/share")
                .body("{\"users\":\"" + account.accountId() + "\"}")
                .send();
        assertThat(shared.status()).as(shared.toString()).isEqualTo(200);
        Store plain = user("plain", allow("s3:*", "@/*"));
        Store writer = user("writer", allow("s3:*", "@/*"), allow("kms:GenerateDataKey", "arn:aws:kms:*:*:key/" + key));
        Store reader = user("reader", allow("s3:* kms:Decrypt", "*"));
        Store barred = user("barred", allow("*", "*"), "'Effect':'Deny','Action':'kms:*','Resource':'*'");
        List<Store> all = List.of(plain, writer, reader, barred);
        assertThat(all)
                .extracting(who -> status(encrypted(who, "named").header(METHOD + "-aws-kms-key-id", "alias/" + alias)))
                .containsExactly(403, 200, 403, 403);
        assertThat(all).extracting(who -> status(onObject(who, "GET", "named"))).containsExactly(403, 403, 200, 403);
        assertThat(all).extracting(who -> status(encrypted(who, "common"))).containsExactly(200, 200, 200, 403);
        assertThat(all)
                .extracting(who -> status(onObject(who, "GET", "common")))
                .containsExactly(200, 200, 200, 403);
    }

    private RawRequest encrypted(Store who, String key) {
        return onObject(who, "PUT", key).header(METHOD, "aws:kms").body("secret");
    }
}

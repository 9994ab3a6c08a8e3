"""Cloudian's overview of S3 and HyperStore: Amazon's common headers, actions and signatures, a tutorial, and a table of advanced features."""

import base64
import email.utils
import hashlib
import io
import json
import os

from botocore.config import Config

import calls
from store import Key
from walk import Elsewhere, Walk, etag, eventually, outcome, refused, same, step


def policy(**statement):
    return json.dumps({"Version": "2012-10-17", "Statement": [statement]})


class HyperStore(Walk):
    profile = "hyperstore"

    def host(self):
        return f"s3-{self.region}.{self.store.domain}"

    @step()
    def common_headers(self):
        """Content-Length is required, Content-MD5 is checked, Expect is answered, and answers have the common headers with `Server: AmazonS3`."""
        self.bucket = self.new_bucket("overview")
        target, md5 = f"/{self.bucket}/page", base64.b64encode(hashlib.md5(b"text").digest()).decode()
        self.request("PUT", target, {"Content-MD5": md5, "Content-Type": "text/html; charset=utf-8", "Expect": "100-continue"}, b"text").expect("200")
        self.request("PUT", target, {"Content-MD5": md5}, b"test").expect("400 BadDigest")
        self.request("PUT", target, {"Transfer-Encoding": "chunked"}).expect("411 MissingContentLength")
        headers = self.request("GET", target, {"Connection": "close"}).expect("200").headers
        same([headers[name] for name in ("Content-Length", "Content-Type", "Connection", "ETag", "Server")], ["4", "text/html; charset=utf-8", "close", etag(b"text"), "AmazonS3"])
        assert email.utils.parsedate_to_datetime(headers["Date"]).tzname() == "UTC"

    @step()
    def permissions(self):
        """Grants on an object or a bucket decide who reads, copies and writes. Only a signed request makes a bucket, and only its owner reads its policy."""
        other_account, key = self.new_account("other")
        other, theirs, url = self.client(key), self.name("theirs"), f"{self.endpoint}/{self.bucket}/page"
        self.store.send("PUT", f"{self.endpoint}/{theirs}").expect("403")
        other.create_bucket(Bucket=theirs)
        same(other.get_bucket_acl(Bucket=theirs)["Owner"]["ID"], other_account["canonicalId"])
        self.store.send("GET", url).expect("403")
        refused("403", other.copy_object, Bucket=theirs, Key="copy", CopySource=f"{self.bucket}/page")
        self.s3.put_object_acl(Bucket=self.bucket, Key="page", ACL="public-read")
        same((self.store.send("GET", url).body, self.store.send("HEAD", url).status), (b"text", 200))
        other.copy_object(Bucket=theirs, Key="copy", CopySource=f"{self.bucket}/page")
        refused("403", self.s3.put_object, Bucket=theirs, Key="copy", Body=b"last")
        other.put_bucket_acl(Bucket=theirs, GrantWrite=f"id={self.account['canonicalId']}", GrantFullControl=f"id={other_account['canonicalId']}")
        eventually(lambda: outcome(self.s3.put_object, Bucket=theirs, Key="new", Body=b"first"), "200")
        self.s3.put_object(Bucket=theirs, Key="new", Body=b"last")
        same(self.read(theirs, "new"), b"last")
        document = policy(Effect="Deny", Principal="*", Action="s3:PutObjectTagging", Resource=f"arn:aws:s3:::{theirs}/*")
        other.put_bucket_policy(Bucket=theirs, Policy=document)
        same(json.loads(other.get_bucket_policy(Bucket=theirs)["Policy"]), json.loads(document))
        refused("403", self.s3.get_bucket_policy, Bucket=theirs)

    @step()
    def common_actions(self):
        """Objects are put, copied, listed up to 1,000 at a time, deleted together, and uploaded in parts."""
        bucket = self.new_bucket("actions")
        calls.objects(self.s3, bucket)
        calls.multipart(self.s3, bucket)
        same(self.s3.list_objects(Bucket=bucket)["MaxKeys"], 1000)

    @step()
    def signatures(self):
        """A signature holds for 15 minutes and a link for a week at most, a form uploads, and a policy can demand signed bodies."""
        s3, target = self.client(config=Config(signature_version="s3v4")), {"Bucket": self.bucket, "Key": "form"}
        self.store.post_form(s3.generate_presigned_post(**target), b"form").expect("204")
        same(self.store.send("GET", s3.generate_presigned_url("get_object", target, 604800)).body, b"form")
        self.store.send("GET", s3.generate_presigned_url("get_object", target, 604801)).expect("400")
        self.store.v4(self.key, self.region, "GET", self.endpoint + "/", age_minutes=14).expect("200")
        self.store.v4(self.key, self.region, "GET", self.endpoint + "/", age_minutes=16).expect("403 RequestTimeTooSkewed")
        bucket, unsigned = self.new_bucket("signed"), {"StringEquals": {"s3:x-amz-content-sha256": "UNSIGNED-PAYLOAD"}}
        s3.put_bucket_policy(Bucket=bucket, Policy=policy(Effect="Deny", Principal="*", Action="s3:PutObject", Resource=f"arn:aws:s3:::{bucket}/*", Condition=unsigned))
        eventually(lambda: self.store.v4(self.key, self.region, "PUT", f"{self.endpoint}/{bucket}/k", body=b"x", signed_body=False).status, 403)
        self.request("PUT", f"/{bucket}/k", body=b"x").expect("200")

    @step()
    def python_examples(self):
        """upload_file, upload_fileobj, download_file and download_fileobj move a file that is large enough for parts."""
        content, back = os.urandom(9 << 20), io.BytesIO()
        self.s3.upload_file(self.file("large", content), self.bucket, "by-name")
        self.s3.upload_fileobj(io.BytesIO(content), self.bucket, "by-object")
        self.s3.download_file(self.bucket, "by-object", f"{self.store.work}/back")
        self.s3.download_fileobj(self.bucket, "by-name", back)
        with open(f"{self.store.work}/back", "rb") as file:
            assert file.read() == back.getvalue() == content
        assert self.s3.head_object(Bucket=self.bucket, Key="by-name")["ETag"].endswith('-2"')

    @step()
    def tutorial(self):
        """A role gets AmazonS3FullAccess, and its temporary key sends the tutorial's REST requests, signed for s3 in the place of Amazon's API Gateway."""
        iam = self.client(service="iam")
        trusted = {"Service": "apigateway.amazonaws.com", "AWS": self.account["accountId"]}
        role = iam.create_role(RoleName="APIGatewayS3APIRole", AssumeRolePolicyDocument=policy(Effect="Allow", Principal=trusted, Action="sts:AssumeRole"))["Role"]
        iam.attach_role_policy(RoleName=role["RoleName"], PolicyArn="arn:aws:iam::aws:policy/AmazonS3FullAccess")
        given = self.client(service="sts").assume_role(RoleArn=role["Arn"], RoleSessionName="gateway")["Credentials"]
        self.session = Key(given["AccessKeyId"], given["SecretAccessKey"], given["SessionToken"])
        folder = f"{self.endpoint}/{self.name('apig-demo')}"

        def rest(method, item="", body=b"", key=self.session):
            return self.store.v4(key, self.region, method, folder + item, {"Content-Type": "application/xml", "Cache-Control": "no-cache"}, body)

        namespace = "http://s3.amazonaws.com/doc/2006-03-01/"
        rest("PUT", "", f'<CreateBucketConfiguration xmlns="{namespace}"><LocationConstraint>{self.region}</LocationConstraint></CreateBucketConfiguration>'.encode()).expect("200")
        rest("PUT", "/Readme.txt", b"read me").expect("200")
        same((rest("GET", "/Readme.txt").body, rest("HEAD", "/Readme.txt").status), (b"read me", 200))
        assert b"<Key>Readme.txt</Key>" in rest("GET").expect("200").body
        rest("GET", key=self.session._replace(token=None)).expect("403")
        rest("DELETE", "/Readme.txt").expect("204")
        rest("DELETE").expect("204")

    @step()
    def session_tokens(self):
        """A temporary key also signs forms and links, and only together with its token."""
        target, config = {"Bucket": self.bucket, "Key": "temporary"}, Config(signature_version="s3v4")
        for token, posted, read in ((self.session.token, "204", "200"), (None, "403", "403")):
            s3 = self.client(self.session._replace(token=token), config=config)
            self.store.post_form(s3.generate_presigned_post(**target), b"form").expect(posted)
            self.store.send("GET", s3.generate_presigned_url("get_object", target)).expect(read)

    @step()
    def versions_and_expiry(self):
        """Versioning keeps what is overwritten, and a lifecycle rule tells when an object expires."""
        bucket = self.new_bucket("advanced")
        self.s3.put_bucket_versioning(Bucket=bucket, VersioningConfiguration={"Status": "Enabled"})
        self.s3.put_bucket_lifecycle_configuration(Bucket=bucket, LifecycleConfiguration={"Rules": [{"Status": "Enabled", "Filter": {}, "Expiration": {"Days": 1}}]})
        eventually(lambda: {"Expiration", "VersionId"} <= set(self.s3.put_object(Bucket=bucket, Key="probe")))
        first = self.s3.put_object(Bucket=bucket, Key="k", Body=b"first")
        self.s3.put_object(Bucket=bucket, Key="k", Body=b"second")
        same((self.read(bucket, "k", VersionId=first["VersionId"]), self.read(bucket, "k")), (b"first", b"second"))

    @step()
    def encryption(self):
        """The store encrypts an object on request."""
        put = self.s3.put_object(Bucket=self.bucket, Key="sealed", Body=b"sealed", ServerSideEncryption="AES256")
        same((put["ServerSideEncryption"], self.read(self.bucket, "sealed")), ("AES256", b"sealed"))

    @step()
    def customer_keys(self):
        """An object that was encrypted with the customer's key is read only with that key."""
        if not self.store.secure:
            raise Elsewhere("HTTPS")
        own = {"SSECustomerAlgorithm": "AES256", "SSECustomerKey": os.urandom(32)}
        self.s3.put_object(Bucket=self.bucket, Key="own", Body=b"own", **own)
        same(self.read(self.bucket, "own", **own), b"own")
        refused("400", self.s3.get_object, Bucket=self.bucket, Key="own")

    @step(cluster=True)
    def website(self):
        """A bucket is served as a website, with index and error documents, a redirect to a folder, and routing rules."""
        bucket = self.new_bucket("site")
        for key in ("index.html", "docs/index.html", "404.html"):
            self.s3.put_object(Bucket=bucket, Key=key, Body=key.encode(), ContentType="text/html", ACL="public-read")
        moved = {"Condition": {"KeyPrefixEquals": "old/"}, "Redirect": {"ReplaceKeyPrefixWith": "docs/"}}
        site = {"IndexDocument": {"Suffix": "index.html"}, "ErrorDocument": {"Key": "404.html"}, "RoutingRules": [moved]}
        self.s3.put_bucket_website(Bucket=bucket, WebsiteConfiguration=site)
        assert site.items() <= self.s3.get_bucket_website(Bucket=bucket).items()
        base = self.store.at(f"{bucket}.s3-website-{self.region}.{self.store.domain}")
        eventually(lambda: self.store.send("GET", base + "/").body, b"index.html")
        assert self.store.send("GET", base + "/docs").expect("302").headers["Location"].endswith("/docs/")
        same(self.store.send("GET", base + "/docs/").body, b"docs/index.html")
        assert self.store.send("GET", base + "/old/page").expect("301").headers["Location"].endswith("/docs/page")
        same(self.store.send("GET", base + "/missing").expect("404").body, b"404.html")

    @step()
    def command_line(self):
        """The aws command publishes a file with --acl public-read."""
        printed = self.aws("s3", "cp", self.file("logo", b"logo"), f"s3://{self.bucket}/logo", "--acl", "public-read")
        assert "upload: " in printed, printed
        same(self.store.send("GET", f"{self.endpoint}/{self.bucket}/logo").body, b"logo")

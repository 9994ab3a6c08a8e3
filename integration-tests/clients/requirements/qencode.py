"""Qencode's guide: private buckets over HTTPS only, with names and keys by stricter rules, and a CDN for direct links."""

import base64
import datetime
import hashlib
import urllib.parse

from botocore.config import Config

import calls
from store import Key
from walk import Elsewhere, Walk, etag, eventually, outcome, refused, same, step

# Since 1.36 boto3 sends checksum headers unasked, and the guide says that they are refused.
SENDS_CHECKSUMS = "request_checksum_calculation" in Config.OPTION_DEFAULTS
ONLY_WHEN_REQUIRED = {"request_checksum_calculation": "when_required", "response_checksum_validation": "when_required"} if SENDS_CHECKSUMS else {}
FILM = b"0123456789"


class Qencode(Walk):
    profile = "qencode"
    region = "us-west"

    def host(self, region="us-west"):
        return f"{region}.s3.{self.store.domain}"

    def client(self, *where, config=Config(**ONLY_WHEN_REQUIRED), **options):
        return super().client(*where, config=config, **options)

    @step()
    def keys(self):
        """Many keys are valid at once with full access, and each can be renamed, given a new secret under its id, and deleted."""
        self.bucket = self.new_bucket("my-bucket")
        keys = [self.store.new_key("-", self.key, name=f"app-{number}") for number in range(5)]
        for key in keys:
            self.store.v4(key, self.region, "GET", f"{self.endpoint}/{self.bucket}?acl").expect("200")
        old, path = keys[0], f"/v1/keys/{keys[0].access}"

        def works(key):
            return self.store.v4(key, self.region, "GET", self.endpoint + "/").outcome

        self.admin("PATCH", path, {"name": "renamed"}).expect("200")
        shown = self.admin("GET", path)
        same((shown.json["name"], old.secret.encode() in shown.body, works(old)), ("renamed", False, "200"))
        made = self.admin("POST", path + "/rotate", {}).expect("200").json
        new = Key(made["accessKey"], made["secretKey"])
        eventually(lambda: (new.access, works(new), works(old)), (old.access, "200", "403 SignatureDoesNotMatch"))
        self.admin("DELETE", path).expect("200", "204")
        eventually(lambda: works(new), "403 InvalidAccessKeyId")

    @step(cluster=True)
    def regions(self):
        """us-west and eu-central each have a host, and a bucket gets the region of its host or the one that was chosen."""
        europe = self.client(self.key, self.store.at(self.host("eu-central")), "eu-central")
        europe.create_bucket(Bucket=self.name("by-host"))
        europe.create_bucket(Bucket=self.name("by-choice"), CreateBucketConfiguration={"LocationConstraint": "eu-central"})
        regions = [europe.get_bucket_location(Bucket=self.name(word))["LocationConstraint"] for word in ("by-host", "by-choice")]
        same(regions + [self.s3.get_bucket_location(Bucket=self.bucket)["LocationConstraint"]], ["eu-central", "eu-central", "us-west"])
        refused("400", self.s3.create_bucket, Bucket=self.name("nowhere"), CreateBucketConfiguration={"LocationConstraint": "us-south"})

    @step(cluster=True)
    def https_only(self):
        """Plain HTTP is refused, and not redirected."""
        if not self.store.plain_endpoint:
            raise Elsewhere("a store with both listeners, and PLAIN")
        self.store.v4(self.key, self.region, "GET", self.store.at(self.host(), plain=True) + "/").expect("403", "400")

    @step(cluster=True)
    def direct_links(self):
        """Direct links work at first for everybody, then only signed, then not at all, as the bucket's CDN policy says. They never write."""
        self.s3.put_object(Bucket=self.bucket, Key="folder/output.mp4", Body=FILM)
        link = self.store.at(f"{self.bucket}.media-storage.us-west.{self.store.domain}") + "/folder/output.mp4"
        same(self.store.send("GET", link).expect("200").body, FILM)
        same(self.store.send("GET", link, {"Range": "bytes=2-4"}).expect("206").body, FILM[2:5])
        self.store.send("PUT", link, body=b"x").expect("405")
        self.store.send("GET", f"{self.endpoint}/{self.bucket}/folder/output.mp4").expect("403 AccessDenied")
        self.admin("PUT", f"/v1/buckets/{self.bucket}/policy/signed").expect("200", "204")
        eventually(lambda: self.store.send("GET", link).status, 403)
        signed = self.signed_link(self.bucket, key="folder/output.mp4")
        same(self.store.send("GET", signed).expect("200").body, FILM)
        self.store.send("GET", signed.replace("/output.mp4", "/other.mp4")).expect("403")
        self.store.send("GET", self.signed_link(self.bucket, key="folder/output.mp4", address="127.9.9.9")).expect("403")
        self.admin("PUT", f"/v1/buckets/{self.bucket}/policy/off").expect("200", "204")
        eventually(lambda: self.store.send("GET", signed).status in (403, 404))
        self.admin("PUT", f"/v1/buckets/{self.bucket}/policy/public").expect("200", "204")
        eventually(lambda: self.store.send("GET", link).body, FILM)

    @step()
    def bucket_names(self):
        """Names have 6 to 63 letters, digits and hyphens, are unique among all accounts whatever their case, and stay."""
        media = self.name("mediaBucket")
        for name in (media, self.name("bucket-29172h42"), self.tag[:6], self.tag + "A" * 55):
            self.s3.create_bucket(Bucket=name)
        for name in ("short", "a" * 64, "under_score", "with.dots", "bücher-bucket"):
            self.request("PUT", "/" + urllib.parse.quote(name)).expect("400 InvalidBucketName")
        self.s3.put_object(Bucket=media.upper(), Key="k", Body=b"one bucket")
        same(self.read(media.lower(), "k"), b"one bucket")
        assert media in [found["Name"] for found in self.s3.list_buckets()["Buckets"]]
        refused("409 BucketAlreadyExists", self.client(self.new_account("other")[1]).create_bucket, Bucket=media.lower())
        self.request("MOVE", f"/{media}", {"Destination": self.name("renamed")}).expect("405")

    @step()
    def file_names(self):
        """Keys have up to 1,024 bytes of UTF-8 without control characters, backslashes or stray slashes, and cannot be renamed."""
        for key in ("Kitten Videos", "users/beatrice/kitten.jpg", "自由.txt", "自" * 341 + "a"):
            self.s3.put_object(Bucket=self.bucket, Key=key, Body=key.encode())
            same(self.read(self.bucket, key), key.encode())
        for key in ("自" * 341 + "ab", "a\x01b", "a\x1fb", "a\x7fb", "a\\b", "/first", "last/", "a//b"):
            refused("400", self.s3.put_object, Bucket=self.bucket, Key=key, Body=b"")
        rename = {"x-amz-rename-source": f"/{self.bucket}/Kitten%20Videos"}
        self.request("PUT", f"/{self.bucket}/renamed?renameObject", rename).expect("501 NotImplemented")

    @step()
    def acls(self):
        """Buckets are private and cannot be made public, and an object's ACL is that of its bucket."""
        target = {"Bucket": self.bucket, "Key": "Kitten Videos"}
        self.s3.put_bucket_acl(Bucket=self.bucket, ACL="private")
        self.s3.put_object_acl(**target, ACL="private")
        same(calls.grants(self.s3.get_bucket_acl(Bucket=self.bucket)), [("owner", "FULL_CONTROL")])
        same(self.s3.get_object_acl(**target)["Grants"], self.s3.get_bucket_acl(Bucket=self.bucket)["Grants"])
        refused("403 AccessDenied", self.s3.put_bucket_acl, Bucket=self.bucket, ACL="public-read")
        for call, arguments in ((self.s3.create_bucket, {"Bucket": self.name("public")}), (self.s3.put_object_acl, target), (self.s3.put_object, target)):
            assert outcome(call, **arguments, ACL="public-read")[:3] in ("400", "403"), call.__name__

    @step()
    def version_4_only(self):
        """Signatures of version 2 are refused, in headers and in links."""
        self.store.v2(self.key, "GET", self.endpoint + "/").expect("400")
        for version, status in (("s3", "400"), ("s3v4", "200")):
            signer = self.client(config=Config(signature_version=version, **ONLY_WHEN_REQUIRED))
            self.store.send("GET", signer.generate_presigned_url("get_object", {"Bucket": self.bucket, "Key": "Kitten Videos"})).expect(status)

    @step()
    def buckets_objects_and_parts(self):
        """The listed calls for buckets, objects and multipart uploads work."""
        bucket = self.new_bucket("listed")
        same(outcome(self.s3.head_bucket, Bucket=bucket), "200")
        assert "Status" not in self.s3.get_bucket_versioning(Bucket=bucket)
        calls.objects(self.s3, bucket)
        same(outcome(self.s3.delete_bucket, Bucket=bucket), "204")
        calls.multipart(self.s3, self.bucket)
        same(self.read(self.bucket, "whole"), calls.PART + b"tail")
        same([found["VersionId"] for found in self.s3.list_object_versions(Bucket=self.bucket, Prefix="whole")["Versions"]], ["null"])

    @step()
    def cors(self):
        """CORS rules are set, read and deleted."""
        bucket, rules = {"Bucket": self.bucket}, [{"AllowedMethods": ["GET"], "AllowedOrigins": ["https://player.test"]}]
        self.s3.put_bucket_cors(**bucket, CORSConfiguration={"CORSRules": rules})
        same(self.s3.get_bucket_cors(**bucket)["CORSRules"], rules)
        self.s3.delete_bucket_cors(**bucket)
        refused("404 NoSuchCORSConfiguration", self.s3.get_bucket_cors, **bucket)

    @step()
    def encryption(self):
        """Default encryption is set, read and deleted."""
        bucket, default = {"Bucket": self.bucket}, {"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "AES256"}}
        self.s3.put_bucket_encryption(**bucket, ServerSideEncryptionConfiguration={"Rules": [default]})
        assert default.items() <= self.s3.get_bucket_encryption(**bucket)["ServerSideEncryptionConfiguration"]["Rules"][0].items()
        eventually(lambda: self.s3.put_object(**bucket, Key="secret", Body=b"s").get("ServerSideEncryption"), "AES256")
        same(outcome(self.s3.delete_bucket_encryption, **bucket), "204")

    @step()
    def locks(self):
        """The guide has no PutBucketVersioning, so PutObjectLockConfiguration switches versioning on. Retentions and holds then keep a version."""
        bucket = {"Bucket": self.new_bucket("locked")}
        refused("501 NotImplemented", self.s3.put_bucket_versioning, **bucket, VersioningConfiguration={"Status": "Enabled"})
        self.s3.put_object_lock_configuration(**bucket, ObjectLockConfiguration={"ObjectLockEnabled": "Enabled"})
        same(self.s3.get_object_lock_configuration(**bucket)["ObjectLockConfiguration"], {"ObjectLockEnabled": "Enabled"})
        same(self.s3.get_bucket_versioning(**bucket)["Status"], "Enabled")
        version = {**bucket, "Key": "master", "VersionId": self.s3.put_object(**bucket, Key="master", Body=FILM)["VersionId"]}
        retention = {"Mode": "GOVERNANCE", "RetainUntilDate": datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0) + datetime.timedelta(hours=1)}
        self.s3.put_object_retention(**version, Retention=retention)
        same(self.s3.get_object_retention(**version)["Retention"], retention)
        refused("403", self.s3.delete_object, **version)
        self.s3.put_object_legal_hold(**version, LegalHold={"Status": "ON"})
        same(self.s3.get_object_legal_hold(**version)["LegalHold"], {"Status": "ON"})
        refused("403", self.s3.delete_object, **version, BypassGovernanceRetention=True)
        self.s3.put_object_legal_hold(**version, LegalHold={"Status": "OFF"})
        self.s3.delete_object(**version, BypassGovernanceRetention=True)

    @step()
    def not_supported(self):
        """Tags, logging, websites, lifecycle rules and forms are answered with 501, reading them says that none is set, and there are no roles."""
        s3, bucket, no = self.s3, {"Bucket": self.bucket}, "501 NotImplemented"
        refused(no, s3.put_object_tagging, **bucket, Key="tail", Tagging={"TagSet": [{"Key": "a", "Value": "b"}]})
        refused(no, s3.put_object, **bucket, Key="tagged", Tagging="a=b")
        refused(no, s3.put_bucket_logging, **bucket, BucketLoggingStatus={"LoggingEnabled": {"TargetBucket": self.bucket, "TargetPrefix": "l"}})
        refused(no, s3.put_bucket_website, **bucket, WebsiteConfiguration={"IndexDocument": {"Suffix": "index.html"}})
        refused(no, s3.put_bucket_lifecycle_configuration, **bucket, LifecycleConfiguration={"Rules": [{"Status": "Enabled", "Filter": {}, "Expiration": {"Days": 1}}]})
        self.store.post_form(self.client(config=Config(signature_version="s3v4")).generate_presigned_post(self.bucket, "form"), b"form").expect(no)
        same(s3.get_object_tagging(**bucket, Key="tail")["TagSet"], [])
        assert "LoggingEnabled" not in s3.get_bucket_logging(**bucket)
        refused("404 NoSuchWebsiteConfiguration", s3.get_bucket_website, **bucket)
        refused("404 NoSuchLifecycleConfiguration", s3.get_bucket_lifecycle_configuration, **bucket)
        trust = '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"AWS": "%s"}, "Action": "sts:AssumeRole"}]}'
        found = outcome(self.client(service="iam").create_role, RoleName="r", AssumeRolePolicyDocument=trust % self.account["accountId"])
        assert found[:3] in ("403", "501"), found

    @step()
    def checksum_headers(self):
        """The six checksum headers are refused with 400, and so is an upload by an SDK that is not told to leave them out."""
        digests = {"crc32": bytes(4), "crc32c": bytes(4), "sha1": hashlib.sha1().digest(), "sha256": hashlib.sha256().digest()}
        for name, digest in digests.items():
            self.request("PUT", f"/{self.bucket}/empty", {f"x-amz-checksum-{name}": base64.b64encode(digest).decode()}).expect("400")
        self.request("POST", f"/{self.bucket}/empty?uploads", {"x-amz-checksum-algorithm": "CRC32"}).expect("400")
        self.request("GET", f"/{self.bucket}/tail", {"x-amz-checksum-mode": "ENABLED"}).expect("400")
        if SENDS_CHECKSUMS:
            refused("400", self.client(config=None).put_object, Bucket=self.bucket, Key="empty", Body=b"x")
        refused("404", self.s3.head_object, Bucket=self.bucket, Key="empty")

    @step()
    def command_line(self):
        """The aws command uploads once it is told to leave checksums out."""
        variables = {"AWS_REQUEST_CHECKSUM_CALCULATION": "when_required", "AWS_RESPONSE_CHECKSUM_VALIDATION": "when_required"}
        assert "upload: " in (printed := self.aws("s3", "cp", self.file("clip", FILM), f"s3://{self.bucket}/clip", **variables)), printed
        same(self.s3.head_object(Bucket=self.bucket, Key="clip")["ETag"], etag(FILM))

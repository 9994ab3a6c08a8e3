"""The profile for targets of backup software: locked versions, nothing public, and no rule that removes what the software counts on."""

import datetime
import json

from walk import Elsewhere, Walk, eventually, outcome, refused, same, step

SOSAPI = ".system-d26a9498-cb7c-4a87-a44a-8ae204f5ba6c"


class Backup(Walk):
    profile = "backup"

    @step()
    def locked_from_the_start(self):
        """A plain new bucket has versions and Object Lock, and a version in compliance mode outlasts overwriting and deleting."""
        self.bucket = self.new_bucket("vault")
        bucket = {"Bucket": self.bucket}
        same(self.s3.get_bucket_versioning(**bucket)["Status"], "Enabled")
        same(self.s3.get_object_lock_configuration(**bucket)["ObjectLockConfiguration"], {"ObjectLockEnabled": "Enabled"})
        until = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=1)
        lock = {"ObjectLockMode": "COMPLIANCE", "ObjectLockRetainUntilDate": until, "ChecksumAlgorithm": "CRC32"}
        version = self.s3.put_object(**bucket, Key="full", Body=b"backup", **lock)["VersionId"]
        self.s3.put_object(**bucket, Key="full", Body=b"ransom")
        refused("403", self.s3.delete_object, **bucket, Key="full", VersionId=version, BypassGovernanceRetention=True)
        self.request("DELETE", f"/{self.bucket}?force_delete=true").expect("501 NotImplemented")
        same(self.read(self.bucket, "full", VersionId=version), b"backup")

    @step()
    def what_backup_software_needs(self):
        """Veeam finds the capacity, a conditional write loses to what is there, and lifecycle rules may remove only noncurrent versions."""
        assert b"<Available>" in self.read(self.bucket, f"{SOSAPI}/capacity.xml")
        self.request("PUT", f"/{self.bucket}/full", {"If-None-Match": "*"}).expect("412 PreconditionFailed")

        def rule(**action):
            rules = {"Rules": [{"Status": "Enabled", "Filter": {}, **action}]}
            return outcome(self.s3.put_bucket_lifecycle_configuration, Bucket=self.bucket, LifecycleConfiguration=rules)

        same(rule(NoncurrentVersionExpiration={"NoncurrentDays": 30}), "200")
        same(rule(Expiration={"ExpiredObjectDeleteMarker": True}), "200")
        assert rule(Expiration={"Days": 30}) != "200"

    @step()
    def nothing_public(self):
        """No policy makes a bucket public, no policy of the CDN or website serves it, and version 2 does not sign."""
        public = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": f"arn:aws:s3:::{self.bucket}/*"}
        refused("403", self.s3.put_bucket_policy, Bucket=self.bucket, Policy=json.dumps({"Version": "2012-10-17", "Statement": [public]}))
        refused("501", self.s3.put_bucket_website, Bucket=self.bucket, WebsiteConfiguration={"IndexDocument": {"Suffix": "index.html"}})
        assert self.admin("PUT", f"/v1/buckets/{self.bucket}/policy/public").status >= 400
        self.store.v2(self.key, "GET", self.endpoint + "/").expect("400")

    @step(cluster=True)
    def https_only(self):
        """Plain HTTP is refused."""
        if not self.store.plain_endpoint:
            raise Elsewhere("a store with both listeners, and PLAIN")
        self.store.v4(self.key, self.region, "GET", self.store.plain_endpoint + "/").expect("403", "400")

    @step()
    def write_only(self):
        """An account that the operator has made write-only cannot read what it wrote, and cannot lift that."""
        self.store.admin("PATCH", f"/v1/accounts/{self.account['accountId']}/profile", {"switches": {"s3.access-mode": "write-only"}}).expect("200")
        self.s3.put_object(Bucket=self.bucket, Key="dump", Body=b"dump")
        eventually(lambda: outcome(self.s3.get_object, Bucket=self.bucket, Key="dump")[:3], "403")
        self.admin("GET", f"/v1/buckets/{self.bucket}/object?key=dump").expect("403")
        for level in ("accounts/-", f"buckets/{self.bucket}"):
            assert self.admin("PATCH", f"/v1/{level}/profile", {"switches": {"s3.access-mode": "normal"}}).status >= 400, level
        refused("403", self.s3.get_object, Bucket=self.bucket, Key="dump")

"""Rows that depend on no profile and that Coffer meets through its admin interface, or with features that every profile can switch on."""

import os
import re

from walk import Elsewhere, Walk, etag, eventually, refused, same, step


class Features(Walk):
    @step()
    def tenant(self):
        """The operator makes a tenant, whose administrator then provisions groups, users and keys, and sees the usage of that tenant alone."""
        tenant, account, operator = self.name("tenant"), self.name("office"), self.store.admin
        self.tenants.append(operator("POST", "/v1/tenants", {"name": tenant}).expect("200", "201").json["name"])
        self.accounts.append(operator("POST", "/v1/accounts", {"name": account, "tenant": tenant}).expect("200", "201").json["accountId"])
        operator("POST", f"/v1/accounts/{account}/users", {"name": "head"}).expect("200", "201")
        operator("PUT", f"/v1/accounts/{account}/users/head/operator", {"role": "TENANT_ADMIN"}).expect("200", "204")
        head = self.store.new_key(account, user="head")
        for method, path, document in [
            ("POST", "groups", {"name": "staff"}), ("POST", "users", {"name": "clerk"}),
            ("PUT", "groups/staff/members/clerk", None), ("PUT", "groups/staff/policies/AmazonS3FullAccess", None),
        ]:
            self.store.admin(method, f"/v1/accounts/{account}/{path}", document, head).expect("200", "201", "204")
        self.client(self.store.new_key(account, head, user="clerk")).create_bucket(Bucket=self.name("files"))
        self.bucket = self.new_bucket("outside")
        same([found["bucket"] for found in self.store.admin("GET", "/v1/usage", key=head).json["items"]], [self.name("files")])

    @step()
    def key_report(self):
        """A report names the keys that are unused, old or over-powerful."""
        report = self.admin("GET", "/v1/key-report").expect("200").json["items"]
        assert any(found["accessKey"] == self.key.access and found["findings"] for found in report), report

    @step()
    def api_for_everything(self):
        """An OpenAPI document describes the routes for identities, profiles, delivery, protection, quotas, rate limits, reports and the cluster."""
        paths = self.store.send("GET", self.store.admin_endpoint + "/v1/openapi.json").expect("200").json["paths"]
        for path in (
            "tenants", "keys", "accounts/{account}/profile", "buckets/{bucket}/policy/{policy}", "protection/policies",
            "quotas", "rate-limits", "usage", "statements", "nodes",
        ):
            assert f"/v1/{path}" in paths, path

    @step()
    def protection_policies(self):
        """A bucket gets the protection policy that its creator names, and the plan of a policy computes its durability."""
        policy = self.store.admin("GET", "/v1/protection/policies").expect("200").json["items"][0]["name"]
        bucket = self.new_bucket("protected", CreateBucketConfiguration={"LocationConstraint": f":{policy}"})
        same(self.request("HEAD", f"/{bucket}").headers["x-coffer-protection"], policy)
        refused("400 InvalidLocationConstraint", self.s3.create_bucket, Bucket=self.name("none"), CreateBucketConfiguration={"LocationConstraint": ":none"})
        plan = self.store.admin("GET", f"/v1/protection/policies/{policy.replace('+', '%2B')}/plan").expect("200").json
        assert 0 < plan["annualLoss"] < 1 and any("assumes" in note for note in plan["notes"]), plan

    @step()
    def erasure_code(self):
        """A bucket can be kept with six chunks of data and two of parity."""
        if not self.store.admin("GET", "/v1/protection/policies/ec-6%2B2/plan").expect("200").json["satisfied"]:
            raise Elsewhere("eight disks")
        bucket, content = self.name("coded"), os.urandom(1 << 20)
        self.request("PUT", f"/{bucket}", {"x-coffer-protection": "ec-6+2"}).expect("200")
        self.s3.put_object(Bucket=bucket, Key="k", Body=content)
        same((self.read(bucket, "k") == content, self.request("HEAD", f"/{bucket}").headers["x-coffer-protection"]), (True, "ec-6+2"))

    @step()
    def compression(self):
        """A bucket stores text compressed, and sizes, ETags and ranges are those of the text."""
        bucket, text = self.new_bucket("compressed"), b"".join(b"line %d of a log\n" % number for number in range(50_000))

        def stored_bytes():
            metrics = self.store.send("GET", self.store.admin_endpoint + "/metrics").body
            return sum(float(value) for value in re.findall(rb"(?m)^coffer_compression_stored_bytes_total\S* (\S+)", metrics))

        self.admin("PATCH", f"/v1/buckets/{bucket}/profile", {"switches": {"s3.compression": "zstd"}}).expect("200")
        before = stored_bytes()
        same(self.s3.put_object(Bucket=bucket, Key="log", Body=text)["ETag"], etag(text))
        eventually(lambda: 0 < stored_bytes() - before < len(text) / 2)
        same(self.s3.head_object(Bucket=bucket, Key="log")["ContentLength"], len(text))
        assert self.read(bucket, "log") == text and self.read(bucket, "log", Range="bytes=500000-600000") == text[500_000:600_001]

    @step()
    def access_log(self):
        """A request appears in the target bucket, in Amazon's line format, without any later request."""
        source, target = self.new_bucket("watched"), self.new_bucket("logs")
        self.admin("PATCH", f"/v1/buckets/{source}/profile", {"switches": {"logging.interval-seconds": "1"}}).expect("200")
        logging = {"TargetBucket": target, "TargetPrefix": "watched/"}
        self.s3.put_bucket_logging(Bucket=source, BucketLoggingStatus={"LoggingEnabled": logging})
        assert logging.items() <= self.s3.get_bucket_logging(Bucket=source)["LoggingEnabled"].items()
        request = self.s3.put_object(Bucket=source, Key="seen", Body=b"seen")["ResponseMetadata"]["RequestId"]
        line = rf'(?m)^{self.account["canonicalId"]} {source} \[.+?\] \S+ \S+ {request} REST.PUT.OBJECT seen "PUT /{source}/seen HTTP/1.1" 200 '

        def logged():
            files = self.s3.list_objects_v2(Bucket=target, Prefix="watched/").get("Contents", [])
            return any(re.search(line, self.read(target, file["Key"]).decode()) for file in files)

        eventually(logged)

"""NHN Cloud's guide: keys from Keystone, four regions with a host each, and answers in the shape of OpenStack Swift."""

import email.utils
import json
import re
import time

import calls
from store import Key
from walk import Walk, etag, eventually, outcome, same, step

HOSTS = {"KR1": "api-storage", "KR2": "kr2-api-storage", "JP1": "jp1-api-storage", "US1": "us1-api-storage"}
EMPTY, XML = "text/html; charset=UTF-8", "application/xml"


def shaped(answer, status, content_type):
    """Checks what every example of an answer in the guide has. Returns the headers."""
    headers = answer["ResponseMetadata"]["HTTPHeaders"]
    same((answer["ResponseMetadata"]["HTTPStatusCode"], headers.get("content-type")), (status, content_type))
    ids = [headers.get(name) for name in ("x-amz-request-id", "x-amz-id-2", "x-trans-id", "x-openstack-request-id")]
    assert len(set(ids)) == 1 and re.fullmatch(r"tx[0-9a-f]{21}-[0-9a-f]{10}", ids[0]), ids
    assert "date" in headers and (content_type != EMPTY or headers.get("content-length") == "0"), headers
    return headers


class Nhn(Walk):
    profile = "nhn"
    region = "KR1"

    def host(self, region="KR1"):
        return f"{HOSTS[region]}.{self.store.domain}"

    def _keystone(self, method, path, document=None):
        headers = {"Content-Type": "application/json", **self.token}
        return self.store.send(method, f"{self.store.admin_endpoint}/v2.0{path}", headers, document and json.dumps(document))

    @step()
    def login(self):
        """A member of a project gets a token for a password, and finds the user's id in it."""
        self.project, self.token = self.account["accountId"], {}
        self.admin("POST", "/v1/accounts/-/users", {"name": "member"}).expect("200", "201")
        self.admin("PUT", "/v1/accounts/-/users/member/password", {"password": self.name("password")}).expect("200", "204")
        login = {"tenantId": self.project, "passwordCredentials": {"username": "member", "password": self.name("password")}}
        access = self._keystone("POST", "/tokens", {"auth": login}).expect("200").json["access"]
        self.token, self.user = {"X-Auth-Token": access["token"]["id"]}, access["user"]["id"]

    @step()
    def credentials(self):
        """The token creates up to three credentials without an expiry, lists them with their secrets, and deletes them."""
        path = f"/users/{self.user}/credentials/OS-EC2"
        made = [self._keystone("POST", path, {"tenant_id": self.project}).expect("200").json["credential"] for _ in range(3)]
        for one in made:
            same(one, {"access": one["access"], "secret": one["secret"], "tenant_id": self.project, "user_id": self.user, "trust_id": None})
        self._keystone("POST", path, {"tenant_id": self.project}).expect("403")
        listed = self._keystone("GET", path).expect("200").json["credentials"]
        same(sorted(listed, key=lambda one: one["access"]), sorted(made, key=lambda one: one["access"]))
        assert not re.search(r"\d", self.admin("GET", f"/v1/keys/{made[0]['access']}").json["expires"])
        kept, leaked = (Key(one["access"], one["secret"]) for one in made[:2])
        same(self._keystone("DELETE", f"{path}/{leaked.access}").expect("204").body, b"")
        thief = self.client(leaked)
        eventually(lambda: outcome(thief.list_buckets), "403 InvalidAccessKeyId")
        self._keystone("POST", path, {"tenant_id": self.project}).expect("200")
        self.key, self.s3 = kept, self.client(kept)
        same(outcome(self.s3.list_buckets), "200")

    @step(cluster=True)
    def regions(self):
        """KR1, KR2, JP1 and US1 each have a host, at which new buckets get that region, and no other region signs."""
        for region in HOSTS:
            s3, bucket = self.client(endpoint=self.store.at(self.host(region)), region=region), self.name(region.lower())
            s3.create_bucket(Bucket=bucket)
            same(s3.get_bucket_location(Bucket=bucket)["LocationConstraint"], region)
            s3.delete_bucket(Bucket=bucket)
        self.store.v4(self.key, "us-east-1", "GET", self.endpoint + "/").expect("400 AuthorizationHeaderMalformed")

    @step()
    def bucket_names(self):
        """Names of buckets follow Amazon's rules."""
        for name in ("z" + self.tag[:2], self.tag + ".a-b." + "c" * 50):
            self.s3.create_bucket(Bucket=name)
            self.s3.delete_bucket(Bucket=name)
        for name in ("ab", "a" * 64, "Capital", "under_score", "-first", "last.", "192.168.5.4", "xn--name"):
            self.request("PUT", "/" + name).expect("400 InvalidBucketName")

    @step(cluster=True)
    def printed_requests(self):
        """The requests that the guide prints, with Date and `AWS access:signature`, work when the date is one of HTTP's."""
        bucket, date = "/" + self.name("printed"), {"Date": email.utils.formatdate(time.time()).replace("-0000", "+0000")}
        for method, path, status in [
            ("PUT", bucket, "200"), ("GET", "/", "200"), ("PUT", bucket + "/o", "200"), ("GET", bucket, "200"),
            ("GET", bucket + "/o", "200"), ("DELETE", bucket + "/o", "204"), ("DELETE", bucket, "204"),
        ]:
            self.store.v2(self.key, method, self.endpoint + path, date).expect(status)

    @step()
    def boto3_chapter(self):
        """The seven calls of the boto3 chapter get the statuses, headers and members of the guide's examples."""
        bucket, picture = self.name("container"), b"picture" * 1000
        made = self.s3.create_bucket(Bucket=bucket)
        same((shaped(made, 200, EMPTY)["location"], made["Location"]), (f"/{bucket}",) * 2)
        listed = self.s3.list_buckets()
        shaped(listed, 200, XML)
        same(([found["Name"] for found in listed["Buckets"] if found["CreationDate"]], listed["Owner"]), ([bucket], {}))
        with open(self.file("picture.jpg", picture), "rb") as file:
            put = self.s3.put_object(Bucket=bucket, Key="picture.jpg", Body=file, ContentType="image/jpeg")
        modified = shaped(put, 200, EMPTY)["last-modified"]
        same(put["ETag"], etag(picture))
        listed = self.s3.list_objects_v2(Bucket=bucket)
        shaped(listed, 200, XML)
        same([listed[name] for name in ("IsTruncated", "Name", "Prefix", "MaxKeys", "EncodingType", "KeyCount")], [False, bucket, "", 1000, "url", 1])
        same([listed["Contents"][0][name] for name in ("Key", "ETag", "Size", "StorageClass")], ["picture.jpg", etag(picture), 7000, "STANDARD"])
        assert re.search(rb"<LastModified>[^<]+:\d\d\.\d{6}(Z|\+00:00)<", body := self.request("GET", f"/{bucket}").body), body
        got = self.s3.get_object(Bucket=bucket, Key="picture.jpg")
        same(shaped(got, 200, "image/jpeg")["last-modified"], modified)
        same((b"".join(got["Body"]), got["ContentLength"], got["ETag"], got["Metadata"]), (picture, 7000, etag(picture), {}))
        shaped(self.s3.delete_object(Bucket=bucket, Key="picture.jpg"), 204, EMPTY)
        shaped(self.s3.delete_bucket(Bucket=bucket), 204, EMPTY)

    @step()
    def table_of_calls(self):
        """The other calls of the guide's table work, and a bucket that was made the plain way takes an ACL."""
        bucket = self.new_bucket("calls")
        same(outcome(self.s3.head_bucket, Bucket=bucket), "200")
        self.s3.put_bucket_acl(Bucket=bucket, ACL="public-read")
        same(calls.grants(self.s3.get_bucket_acl(Bucket=bucket)), [("AllUsers", "READ"), ("owner", "FULL_CONTROL")])
        self.s3.put_bucket_acl(Bucket=bucket, ACL="private")
        calls.objects(self.s3, bucket)
        calls.multipart(self.s3, bucket)
        same(self.read(bucket, "whole"), calls.PART + b"tail")

    @step()
    def command_line(self):
        """After aws configure, mb, ls, cp, rm and rb print what the guide shows."""
        bucket = self.name("example")
        self.file("photo.jpg", b"photo")
        self.store.aws("configure", typed=f"{self.key.access}\n{self.key.secret}\n{self.region}\njson\n")
        for command, printed in [
            (f"mb s3://{bucket}", f"make_bucket: {bucket}"),
            ("ls", rf"\d{{4}}-\d\d-\d\d \d\d:\d\d:\d\d {bucket}"),
            (f"cp ./photo.jpg s3://{bucket}/photo.jpg", f"upload: ./photo.jpg to s3://{bucket}/photo.jpg"),
            (f"ls s3://{bucket}", r":\d\d +5 photo.jpg"),
            (f"cp s3://{bucket}/photo.jpg ./back.jpg", f"download: s3://{bucket}/photo.jpg to ./back.jpg"),
            (f"rm s3://{bucket}/photo.jpg", f"delete: s3://{bucket}/photo.jpg"),
            (f"rb s3://{bucket}", f"remove_bucket: {bucket}"),
        ]:
            found = self.store.aws(self.endpoint_option, "s3", *command.split())
            assert re.search(printed, found), f"{command}: {found}"
        with open(f"{self.store.work}/back.jpg", "rb") as back:
            same(back.read(), b"photo")

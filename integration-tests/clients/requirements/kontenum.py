"""Kontenum's guide: an origin for a CDN that takes uploads by S3 and does not give them back that way."""

from botocore.config import Config

import calls
from walk import Elsewhere, Walk, etag, eventually, outcome, refused, same, step


class Kontenum(Walk):
    profile = "kontenum"

    def host(self):
        return f"s3.{self.store.domain}"

    @step()
    def keys(self):
        """An account has two active keys at most, sees each secret once, and rotates by adding, deactivating, watching and deleting."""
        old, new = self.key, self.store.new_key("-", self.key)
        self.admin("POST", "/v1/keys", {"account": "-"}).expect("409 LimitExceeded")
        listed = self.admin("GET", "/v1/keys").expect("200")
        assert new.access.encode() in listed.body and new.secret.encode() not in listed.body
        before, self.key = self.s3, new
        same(outcome(before.list_buckets), "200")
        self.s3 = self.client()
        self.admin("POST", f"/v1/keys/{old.access}/disable").expect("200", "204")
        eventually(lambda: outcome(before.list_buckets), "403 InvalidAccessKeyId")
        eventually(lambda: self.admin("GET", f"/v1/keys/{old.access}").json["lastUsedFrom"] != "")
        self.store.new_key("-", self.key)
        self.admin("POST", f"/v1/keys/{old.access}/enable").expect("409 LimitExceeded")
        self.admin("DELETE", f"/v1/keys/{old.access}").expect("200", "204")

    @step()
    def printed_header(self):
        """The header KEY:SECRET that the guide prints is refused with an explanation, because it would give the secret away."""
        answer = self.store.send("GET", self.endpoint, {"Authorization": f"{self.key.access}:{self.key.secret}"}).expect("400")
        assert b"sign the request" in answer.body and self.key.secret.encode() not in answer.body, answer.body

    @step()
    def uploads(self):
        """boto3 puts, heads, copies, lists and deletes objects and uploads parts, and ETags are MD5 sums."""
        self.bucket = self.new_bucket("origin")
        calls.objects(self.s3, self.bucket)
        calls.multipart(self.s3, self.bucket)

    @step(cluster=True)
    def both_protocols(self):
        """One process serves the same bucket over HTTP and HTTPS."""
        if not (self.store.secure and self.store.plain_endpoint):
            raise Elsewhere("a store with both listeners, and PLAIN")
        self.client(endpoint=self.store.at(self.host(), plain=True)).put_object(Bucket=self.bucket, Key="plain", Body=b"plain")
        same(self.s3.head_object(Bucket=self.bucket, Key="plain")["ETag"], etag(b"plain"))

    @step()
    def no_reading(self):
        """GetObject is refused, also by a presigned link, while HEAD works and the owner downloads through the admin interface."""
        self.s3.put_object(Bucket=self.bucket, Key="film.mp4", Body=b"film")
        refused("403", self.s3.get_object, Bucket=self.bucket, Key="film.mp4")
        self.store.send("GET", self.s3.generate_presigned_url("get_object", {"Bucket": self.bucket, "Key": "film.mp4"})).expect("403")
        same(self.s3.head_object(Bucket=self.bucket, Key="film.mp4")["ContentLength"], 4)
        same(self.admin("GET", f"/v1/buckets/{self.bucket}/object?key=film.mp4").expect("200").body, b"film")

    @step(cluster=True)
    def origin(self):
        """A CDN pulls from the delivery host, by a link for a folder or openly, with cache headers, revalidation and purging."""
        self.s3.put_object(Bucket=self.bucket, Key="media/logo.png", Body=b"old", CacheControl="max-age=60")
        url = self.store.at(f"{self.bucket}.cdn.{self.store.domain}") + "/media/logo.png"
        self.store.send("GET", url).expect("403")
        same(self.store.send("GET", self.signed_link(self.bucket, prefix="media/") + "logo.png").expect("200").body, b"old")
        self.admin("PUT", f"/v1/buckets/{self.bucket}/policy/public").expect("200")
        eventually(lambda: self.store.send("GET", url).headers["Cache-Control"], "max-age=60")
        self.store.send("GET", url, {"If-None-Match": etag(b"old")}).expect("304")
        self.s3.put_object(Bucket=self.bucket, Key="media/logo.png", Body=b"new")
        self.admin("POST", f"/v1/buckets/{self.bucket}/delivery/purge", {"prefix": "media/"}).expect("200", "204")
        eventually(lambda: self.store.send("GET", url).body, b"new")

    @step(cluster=True)
    def host_styles(self):
        """The bucket may be in the path or in the host name, and a name with dots works in the path."""
        virtual = self.client(config=Config(s3={"addressing_style": "virtual"}))
        assert f"//{self.bucket}.{self.host()}" in virtual.generate_presigned_url("head_bucket", {"Bucket": self.bucket})
        virtual.put_object(Bucket=self.bucket, Key="hosted", Body=b"hosted")
        same(self.request("HEAD", f"/{self.bucket}/hosted").headers["ETag"], etag(b"hosted"))
        same(outcome(self.s3.head_bucket, Bucket=self.new_bucket("with.dots")), "200")

    @step()
    def errors(self):
        """Errors have Amazon's codes and form."""
        refused("404 NoSuchBucket", self.s3.list_objects_v2, Bucket=self.name("missing"))
        refused("404 NoSuchKey", self.s3.copy_object, Bucket=self.bucket, Key="k", CopySource=f"{self.bucket}/missing")
        refused("403 SignatureDoesNotMatch", self.client(self.key._replace(secret="wrong")).list_buckets)
        body = self.store.send("GET", f"{self.endpoint}/{self.bucket}").expect("403 AccessDenied").body
        assert all(element in body for element in (b"<Message>", b"<RequestId>", b"<HostId>")), body

    def _signs_headers_and_links(self, s3):
        same(s3.put_object(Bucket=self.bucket, Key="signed", Body=b"header")["ETag"], etag(b"header"))
        link = s3.generate_presigned_url("put_object", {"Bucket": self.bucket, "Key": "signed"})
        same(self.store.send("PUT", link, body=b"link").expect("200").headers["ETag"], etag(b"link"))
        return link

    @step(cluster=True)
    def version_4(self):
        """Version 4 signs headers and links for any region, and the default region is us-east-1."""
        for region in ("us-east-1", "ap-southeast-3", "nowhere-1"):
            assert "X-Amz-Signature=" in self._signs_headers_and_links(self.client(region=region, config=Config(signature_version="s3v4")))
        same(self.s3.head_bucket(Bucket=self.bucket)["ResponseMetadata"]["HTTPHeaders"]["x-amz-bucket-region"], "us-east-1")

    @step(cluster=True)
    def version_2(self):
        """Version 2 signs headers and links."""
        assert "AWSAccessKeyId=" in self._signs_headers_and_links(self.client(config=Config(signature_version="s3")))

    @step(cluster=True)
    def subresources(self):
        """append, compose and force_delete=true work, and a signature of version 2 has to cover them."""
        bucket = self.new_bucket("extras")
        components = b"<ComposeRequest>" + b"<Component><Name>log</Name></Component>" * 2 + b"</ComposeRequest>"

        def send(method, path, query, body=b""):
            self.store.v2(self.key, method, f"{self.endpoint}{path}?{query}", body=body, resource=path).expect("403 SignatureDoesNotMatch")
            self.store.v2(self.key, method, f"{self.endpoint}{path}?{query}", body=body).expect("200", "202", "204")

        send("PUT", f"/{bucket}/log", "append", b"one,")
        send("PUT", f"/{bucket}/log", "append", b"two;")
        send("PUT", f"/{bucket}/twice", "compose", components)
        same(self.admin("GET", f"/v1/buckets/{bucket}/object?key=twice").body, b"one,two;one,two;")
        send("DELETE", f"/{bucket}", "force_delete=true")
        eventually(lambda: outcome(self.s3.head_bucket, Bucket=bucket), "404 404")

    @step()
    def no_forms(self):
        """An upload from an HTML form is refused and stores nothing."""
        self.store.post_form(self.s3.generate_presigned_post(self.bucket, "form"), b"form").expect("501 NotImplemented")
        refused("404", self.s3.head_object, Bucket=self.bucket, Key="form")

    @step()
    def command_line(self):
        """The aws command uploads, and is told why it cannot download."""
        assert "upload: " in (printed := self.aws("s3", "cp", self.file("clip", b"clip"), f"s3://{self.bucket}/clip")), printed
        assert "when calling the GetObject operation" in (printed := self.aws("s3", "cp", f"s3://{self.bucket}/clip", "back")), printed

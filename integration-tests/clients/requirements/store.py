"""A running store, and the ways to talk to it: boto3, the aws command, and requests that are written by hand."""

import base64
import email.utils
import hashlib
import hmac
import http.client
import json
import os
import re
import ssl
import subprocess
import time
import urllib.parse
from typing import NamedTuple

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

import names

TIMEOUT_SECONDS = 120


class Key(NamedTuple):
    access: str
    secret: str
    token: str = None


class Answer:
    """The store's response to a hand-written request."""

    def __init__(self, response):
        self.status, self.headers, self.body = response.status, response.headers, response.read()
        code = re.search(rb'<Code>(\w+)</Code>|"code": ?"(\w+)"', self.body) if self.status >= 300 else None
        self.code = (code[1] or code[2]).decode() if code else ""

    @property
    def json(self):
        return json.loads(self.body)

    @property
    def outcome(self):
        """The status, and the error's code if there is one: `200` or `403 AccessDenied`."""
        return f"{self.status} {self.code}".strip()

    def expect(self, *outcomes):
        assert self.outcome in outcomes or str(self.status) in outcomes, f"expected {' or '.join(outcomes)}, got {self.status} {self.body[:400]}"
        return self


class Store:
    """Reads where the store is from the environment, and clears the environment of everything that could lead a client elsewhere."""

    def __init__(self, work):
        self.work = work
        self.endpoint, self.admin_endpoint = os.environ["ENDPOINT"].rstrip("/"), os.environ["ADMIN"].rstrip("/")
        self.root = Key(os.environ["ACCESS"], os.environ["SECRET"])
        self.domain, self.plain_endpoint = os.environ.get("DOMAIN"), os.environ.get("PLAIN")
        self.region = os.environ.get("REGION", "us-east-1")
        self.address = urllib.parse.urlsplit(self.endpoint).hostname
        self.secure = self.endpoint.startswith("https:")
        self.tls = ssl.create_default_context(cafile=os.environ.get("CA"))
        for name in [name for name in os.environ if name.startswith("AWS_") or name.lower().endswith("_proxy")]:
            del os.environ[name]
        os.environ.update(AWS_EC2_METADATA_DISABLED="true", AWS_MAX_ATTEMPTS="1", AWS_PAGER="")
        os.environ.update(AWS_CONFIG_FILE=os.devnull, AWS_SHARED_CREDENTIALS_FILE=os.devnull)
        if "CA" in os.environ:
            os.environ["AWS_CA_BUNDLE"] = os.environ["CA"]
        names.confine(self.domain, self.address, filter(None, (self.endpoint, self.plain_endpoint, self.admin_endpoint)))
        self.proxy = names.start_proxy()

    def at(self, host, plain=False):
        """The URL of one of the store's host names."""
        base = urllib.parse.urlsplit(self.plain_endpoint if plain else self.endpoint)
        return f"{base.scheme}://{host}" + (f":{base.port}" if base.port else "")

    def client(self, key, endpoint, region, service="s3", config=None):
        return boto3.client(
            service, endpoint_url=endpoint, region_name=region, config=config,
            aws_access_key_id=key.access, aws_secret_access_key=key.secret, aws_session_token=key.token,
        )

    def aws(self, *arguments, typed=None, **variables):
        """Runs the aws command with the configuration that `aws configure` has written in this run. Returns what it printed."""
        environment = dict(os.environ, HTTPS_PROXY=self.proxy, HTTP_PROXY=self.proxy, NO_PROXY=self.address, **variables)
        environment.update(AWS_CONFIG_FILE=f"{self.work}/aws-config", AWS_SHARED_CREDENTIALS_FILE=f"{self.work}/aws-credentials")
        ended = subprocess.run(
            ["aws", *arguments], input=typed, env=environment, cwd=self.work, text=True, timeout=TIMEOUT_SECONDS,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        )
        return ended.stdout if ended.returncode == 0 else f"failed: {ended.stdout}"

    def send(self, method, url, headers=None, body=None):
        """Sends a request as it is."""
        parts = urllib.parse.urlsplit(url)
        if parts.scheme == "https":
            connection = http.client.HTTPSConnection(parts.netloc, context=self.tls, timeout=TIMEOUT_SECONDS)
        else:
            connection = http.client.HTTPConnection(parts.netloc, timeout=TIMEOUT_SECONDS)
        try:
            connection.request(method, (parts.path or "/") + ("?" + parts.query if parts.query else ""), body, headers or {})
            return Answer(connection.getresponse())
        finally:
            connection.close()

    def v4(self, key, region, method, url, headers=None, body=b"", service="s3", age_minutes=0, signed_body=True):
        request = AWSRequest(method, url, headers, body)
        request.context["timestamp"] = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(time.time() - 60 * age_minutes))
        request.headers["X-Amz-Date"] = request.context["timestamp"]
        request.headers["X-Amz-Content-SHA256"] = hashlib.sha256(body).hexdigest() if signed_body else "UNSIGNED-PAYLOAD"
        if key.token:
            request.headers["X-Amz-Security-Token"] = key.token
        signer = S3SigV4Auth(Credentials(*key), service, region)
        signature = signer.signature(signer.string_to_sign(request, signer.canonical_request(request)), request)
        signed = signer.signed_headers(signer.headers_to_sign(request))
        request.headers["Authorization"] = f"AWS4-HMAC-SHA256 Credential={signer.scope(request)}, SignedHeaders={signed}, Signature={signature}"
        return self.send(method, url, dict(request.headers), body)

    def v2(self, key, method, url, headers=None, body=b"", resource=None):
        """Signs by version 2. The signed resource is the path with the whole query, unless another one is given."""
        parts = urllib.parse.urlsplit(url)
        headers = {"Date": email.utils.formatdate(usegmt=True), **(headers or {})}
        lines = [method, headers.get("Content-MD5", ""), headers.get("Content-Type", ""), headers["Date"]]
        lines += sorted(f"{name}:{value}" for name, value in headers.items() if name.startswith("x-amz-"))
        lines.append(resource or parts.path + ("?" + parts.query if parts.query else ""))
        signature = base64.b64encode(hmac.digest(key.secret.encode(), "\n".join(lines).encode(), hashlib.sha1)).decode()
        return self.send(method, url, {**headers, "Authorization": f"AWS {key.access}:{signature}"}, body)

    def admin(self, method, path, document=None, key=None):
        """Asks the admin interface, as the operator unless another key is given."""
        body = b"" if document is None else json.dumps(document).encode()
        return self.v4(key or self.root, "us-east-1", method, self.admin_endpoint + path, {"Content-Type": "application/json"}, body, "coffer-admin")

    def new_key(self, account, by=None, **members):
        made = self.admin("POST", "/v1/keys", {"account": account, **members}, by).expect("200", "201").json
        return Key(made["accessKey"], made["secretKey"])

    def post_form(self, form, content):
        """Posts the form that boto3's generate_presigned_post has made, as a browser does."""
        fields = [(f'name="{name}"', value.encode()) for name, value in form["fields"].items()] + [('name="file"; filename="f"', content)]
        body = b"".join(b"--edge\r\nContent-Disposition: form-data; %s\r\n\r\n%s\r\n" % (name.encode(), value) for name, value in fields)
        return self.send("POST", form["url"], {"Content-Type": "multipart/form-data; boundary=edge"}, body + b"--edge--\r\n")

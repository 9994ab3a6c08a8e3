"""A walk is a list of steps that one customer takes in order. The docstring of each step states the behaviour that it checks."""

import hashlib
import time
import traceback
import urllib.parse
import uuid

from botocore.exceptions import ClientError

PATIENCE_SECONDS = 30


class Elsewhere(Exception):
    """The store is not set up for this step. The message says what it needs."""


def step(*, cluster=False):
    """Marks a method as a step. With cluster=True it needs switches that only the configuration of the whole store can set."""

    def mark(method):
        method.cluster = cluster
        return method

    return mark


def same(found, wanted):
    assert found == wanted, f"expected {wanted!r:.300}, got {found!r:.300}"


def outcome(call, **arguments):
    """Calls boto3, and returns the status with the error's code if there is one: `200` or `403 AccessDenied`."""
    try:
        return str(call(**arguments)["ResponseMetadata"]["HTTPStatusCode"])
    except ClientError as error:
        return f"{error.response['ResponseMetadata']['HTTPStatusCode']} {error.response['Error']['Code']}"


def refused(wanted, call, **arguments):
    found = outcome(call, **arguments)
    assert found == wanted or found.split()[0] == wanted, f"{call.__name__} {arguments!r:.200}: expected {wanted}, got {found}"


def eventually(probe, wanted=True):
    """Waits for what takes a moment to reach every gateway."""
    end = time.monotonic() + PATIENCE_SECONDS
    while (found := probe()) != wanted and time.monotonic() < end:
        time.sleep(0.1)
    same(found, wanted)


def etag(content):
    return f'"{hashlib.md5(content).hexdigest()}"'


class Walk:
    """Has an account of its own, with one key. Where the store has another profile than the walk, the account is put into the walk's."""

    profile = None
    region = None

    def __init__(self, store):
        self.store = store
        self.tag = uuid.uuid4().hex[:8]
        self.accounts, self.tenants = [], []
        self.native = self.profile is None or store.admin("GET", "/v1/profile").expect("200").json["profile"] == self.profile
        self.region = self.region if self.native and self.region else store.region
        self.endpoint = store.at(self.host()) if self.native and self.host() else store.endpoint
        # The aws command finds the host names through a proxy that carries only HTTPS.
        self.endpoint_option = f"--endpoint-url={self.endpoint if store.secure else store.endpoint}"
        self.account, self.key = self.new_account("customer")
        self.s3 = self.client()

    def host(self):
        """The host name that the guide gives for S3, or None for the store's address."""
        return None

    def new_account(self, name):
        account = self.store.admin("POST", "/v1/accounts", {"name": self.name(name)}).expect("200", "201").json
        self.accounts.append(account["accountId"])
        if not self.native:
            switches = {} if self.store.secure else {"s3.transport": "both"}
            self.store.admin("PUT", f"/v1/accounts/{account['accountId']}/profile", {"profile": self.profile, "switches": switches}).expect("200")
        return account, self.store.new_key(account["accountId"])

    def client(self, key=None, endpoint=None, region=None, **options):
        return self.store.client(key or self.key, endpoint or self.endpoint, region or self.region, **options)

    def request(self, method, target, headers=None, body=b""):
        return self.store.v4(self.key, self.region, method, self.endpoint + target, headers, body)

    def admin(self, method, path, document=None):
        """Does with the customer's own key what the guide does in a console."""
        return self.store.admin(method, path, document, self.key)

    def aws(self, *arguments, **variables):
        keys = {"AWS_ACCESS_KEY_ID": self.key.access, "AWS_SECRET_ACCESS_KEY": self.key.secret, "AWS_DEFAULT_REGION": self.region}
        return self.store.aws(self.endpoint_option, *arguments, **keys, **variables)

    def name(self, word):
        return f"{word}-{self.tag}"

    def new_bucket(self, word, **options):
        self.s3.create_bucket(Bucket=self.name(word), **options)
        return self.name(word)

    def read(self, bucket, key, **options):
        return self.s3.get_object(Bucket=bucket, Key=key, **options)["Body"].read()

    def signed_link(self, bucket, **scope):
        """A link to the delivery host, for a key or a prefix. Links are made for the public port, so the store's is put in its place."""
        made = self.admin("POST", f"/v1/buckets/{bucket}/delivery/links", {"expires": "1h", **scope}).expect("200", "201")
        link = urllib.parse.urlsplit(made.json["url"])
        return self.store.at(link.hostname) + link._replace(scheme="", netloc="").geturl()

    def file(self, name, content):
        with open(f"{self.store.work}/{name}", "wb") as file:
            file.write(content)
        return f"{self.store.work}/{name}"

    def run(self):
        """Takes the steps, prints a line for each, and returns whether none was a no."""
        passed = True
        try:
            for method in [method for method in vars(type(self)).values() if hasattr(method, "cluster")]:
                verdict, why = self._take(method)
                passed &= verdict != "no"
                line = f"{method.__qualname__} {verdict} {why}" if verdict else f"# {method.__qualname__} {why}"
                print(" ".join(line.split()), flush=True)
        finally:
            self._clean_up()
        return passed

    def _take(self, method):
        try:
            if method.cluster and not self.native:
                raise Elsewhere(f"a store with s3.profile: {self.profile}")
            method(self)
            return "yes", method.__doc__
        except Elsewhere as need:
            return None, f"needs {need}"
        except Exception as failure:
            here = [frame for frame in traceback.extract_tb(failure.__traceback__) if frame.name == method.__name__][0]
            return "no", f"{method.__qualname__}, line {here.lineno}: {type(failure).__name__} {failure}"

    def _clean_up(self):
        for account in self.accounts:
            for bucket in self.store.admin("GET", f"/v1/buckets?account={account}").json["items"]:
                if bucket["ownerId"] == account:
                    self.store.admin("DELETE", f"/v1/buckets/{bucket['name']}?force=true")
            # An account cannot be deleted while a bucket is still being emptied, or has a locked version.
            if self.store.admin("DELETE", f"/v1/accounts/{account}?force=true").status >= 300:
                self.store.admin("POST", f"/v1/accounts/{account}/disable")
        for tenant in self.tenants:
            self.store.admin("DELETE", f"/v1/tenants/{tenant}")

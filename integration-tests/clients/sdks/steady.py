"""The steady load of StockSdksIT with boto3 and its defaults. SteadyClients describes the output. The argument is the endpoint."""
import itertools
import sys
import threading
import time

import boto3
from botocore.exceptions import IncompleteReadError, ResponseStreamingError, SSLError

SIZES = [1000, 300_000, 1_100_000]
s3 = boto3.client("s3", endpoint_url=sys.argv[1])
ended = threading.Event()


def report(line):
    sys.stdout.write(line.replace("\n", " ") + "\n")
    sys.stdout.flush()


def put(key, content):
    s3.put_object(Bucket="steady", Key=key, Body=content)
    return "put"


def get(key, content):
    body = s3.get_object(Bucket="steady", Key=key)["Body"]
    try:
        if body.read() != content:
            raise ValueError("wrong bytes")
    except (IncompleteReadError, ResponseStreamingError, SSLError):
        return "cut"
    return "got"


def work(worker):
    for number in itertools.count():
        size = SIZES[number % len(SIZES)]
        key = f"python-{worker}-{number}-{size}"
        content = (key.encode() * (size // len(key) + 1))[:size]
        for call in put, get:
            begun = time.monotonic()
            try:
                outcome = call(key, content)
            except Exception as failure:
                report(f"error {key} {call.__name__}: {failure!r}")
                break
            report(f"{outcome} {key} {(time.monotonic() - begun) * 1000:.0f}")
        if ended.wait(1):
            return


for worker in range(3):
    threading.Thread(target=work, args=[worker]).start()
sys.stdin.read()
ended.set()

#!/usr/bin/env python3
"""Walks through the providers' guides and Coffer's other features against a running store, and prints `WALK.STEP yes|no why` for each step.

    ENDPOINT=https://127.0.0.1:9000 ADMIN=https://127.0.0.1:9001 ACCESS=... SECRET=... check.py [WALK...]

ACCESS and SECRET are an operator's key. Without a WALK it takes all: kontenum, nhn, qencode, hyperstore, backup and features.
A line that begins with # is a step for which the store has to be set up differently. The exit code is 1 if any step is a no.

    DOMAIN  one of s3.domains. It needs no entry in DNS.
    CA      the file with the certificate to trust
    PLAIN   the HTTP endpoint of a store that has one beside HTTPS
    REGION  a region that the store accepts, if us-east-1 is none

Each walk makes accounts of its own and deletes them with their buckets. One whose buckets are not gone at once stays behind, disabled.
The check talks to ENDPOINT, PLAIN and ADMIN only, and needs boto3 and aws.
"""

import importlib
import sys
import tempfile

sys.dont_write_bytecode = True

WALKS = {"kontenum": "Kontenum", "nhn": "Nhn", "qencode": "Qencode", "hyperstore": "HyperStore", "backup": "Backup", "features": "Features"}


def main(wanted):
    if not set(wanted) <= set(WALKS):
        print(__doc__, file=sys.stderr)
        return 2
    with tempfile.TemporaryDirectory() as work:
        store = importlib.import_module("store").Store(work)
        results = [getattr(importlib.import_module(name), WALKS[name])(store).run() for name in wanted or WALKS]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

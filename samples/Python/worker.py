"""Requests tasks from the current server, and counts the primes below each task's number.

Usage: python3 worker.py NAME MEMBER_URL...
"""
import json
import math
import sys
import time
import urllib.request
from http.client import HTTPException
from typing import Any

REQUEST_ERRORS = (OSError, HTTPException, ValueError)

# The members are on the local network, so ignore http_proxy.
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def fetch(url: str, body: object = None) -> Any:
    """Sends a GET, or a POST if there is a body. The timeout ends a request to a frozen process."""
    with opener.open(url, None if body is None else json.dumps(body).encode(), timeout=3) as response:
        return json.load(response)


class Dispatcher:
    """The server on the current leader."""

    def __init__(self, members: list[str]) -> None:
        self.members = members
        self.address = ""

    def post(self, path: str, body: object) -> Any:
        """Retries until a server responds. Any member returns the leader's address, or 503 while there is no leader."""
        while True:
            try:
                self.address = self.address or fetch(f"{self.members[0]}/failover/elections/dispatcher/leader")["address"]
                return fetch(f"{self.address}{path}", body)
            except REQUEST_ERRORS as error:
                if self.address:
                    print(f"worker: no response from {self.address}: {error}", flush=True)
                self.address = ""
                self.members = self.members[1:] + self.members[:1]
                time.sleep(0.1)


def count_primes(below: int) -> int:
    return sum(all(n % divisor for divisor in range(2, math.isqrt(n) + 1)) for n in range(2, below))


def main(name: str, members: list[str]) -> None:
    dispatcher = Dispatcher([member.rstrip("/") for member in members])
    while True:
        task = dispatcher.post("/next", {})
        time.sleep(0.3)  # Paces the polling, and makes the demo slow enough to follow.
        if task is not None:
            dispatcher.post("/result", {"id": task["id"], "result": count_primes(task["number"]), "worker": name})


if __name__ == "__main__":
    if len(sys.argv) < 3 or not all(url.startswith(("http://", "https://")) for url in sys.argv[2:]):
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2:])

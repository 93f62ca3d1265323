"""Assigns tasks to workers. `failover run` starts it on the leader only, and passes the term.

Usage: failover run dispatcher ... -- python3 server.py PORT DATABASE
"""
import json
import os
import socketserver
import sqlite3
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler
from typing import Any

if len(sys.argv) != 3 or "FAILOVER_TERM" not in os.environ:
    sys.exit(__doc__)
PORT, DATABASE, TERM = int(sys.argv[1]), sys.argv[2], int(os.environ["FAILOVER_TERM"])
ASSIGNMENT_SECONDS = 5


@contextmanager
def fenced() -> Iterator[sqlite3.Connection]:
    """A transaction that commits only if no server with a higher term has written. A paused server may not know that it was replaced."""
    with closing(sqlite3.connect(DATABASE, timeout=30)) as db, db:
        db.execute("BEGIN IMMEDIATE")
        db.execute("CREATE TABLE IF NOT EXISTS fence AS SELECT 0 AS term")
        if db.execute("UPDATE fence SET term = ? WHERE term <= ?", (TERM, TERM)).rowcount == 0:
            print(f"server: term {TERM} is stale, so the database rejected the write", flush=True)
            os._exit(3)  # sys.exit would end only this thread.
        yield db


def assign() -> dict[str, int] | None:
    """Returns a task that is new, overdue, or was assigned by an earlier server, which may have died before it responded."""
    with fenced() as db:
        now = time.time()
        row = db.execute("SELECT id, number FROM tasks WHERE result IS NULL AND (term < ? OR deadline < ?)", (TERM, now)).fetchone()
        if row is None:
            return None
        db.execute("UPDATE tasks SET term = ?, deadline = ? WHERE id = ?", (TERM, now + ASSIGNMENT_SECONDS, row[0]))
        return {"id": row[0], "number": row[1]}


def record(task: int, result: int, worker: str) -> None:
    """Keeps only the first result, because a task may have been assigned twice."""
    with fenced() as db:
        is_first = db.execute("UPDATE tasks SET result = ?, term = ? WHERE id = ? AND result IS NULL", (result, TERM, task)).rowcount
    if is_first:
        print(f"server: term {TERM}, task {task} completed by {worker!r}", flush=True)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        response: object = None
        try:
            body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))))
            if self.path == "/next":
                response = assign()
            elif self.path == "/result":
                record(int(body["id"]), int(body["result"]), body["worker"])
            elif self.path == "/status":
                response = {"pid": os.getpid(), "term": TERM}
            else:
                return self.send_error(404)
        except (KeyError, TypeError, ValueError, OverflowError) as error:
            return self.send_error(400, explain=repr(error))
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(response).encode())

    def log_message(self, format: str, *args: Any) -> None:
        pass


class Server(socketserver.ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = sys.platform != "win32"  # On Windows, the option would let two servers share the port.


if __name__ == "__main__":
    with fenced() as database:
        database.execute("CREATE TABLE IF NOT EXISTS tasks (id INTEGER PRIMARY KEY, number, result, term DEFAULT 0, deadline)")
    with Server(("127.0.0.1", PORT), Handler) as server:
        print(f"server: started on {os.environ.get('FAILOVER_MEMBER')} in term {TERM}", flush=True)
        server.serve_forever()

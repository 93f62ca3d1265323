"""Runs server.py under `failover run` on three members, kills it, and checks that its successor finishes the work."""
import argparse
import os
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

if sys.version_info < (3, 10):
    sys.exit("This demo requires Python 3.10 or later.")

sys.dont_write_bytecode = True
from worker import REQUEST_ERRORS, count_primes, fetch  # noqa: E402

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
MEMBERS = ["n1", "n2", "n3"]
TIMEOUT_SECONDS = 120

# The children get their own process group or session, so that Ctrl+C reaches only this script.
if sys.platform == "win32":
    STOP_SIGNALS = [signal.SIGINT, signal.SIGTERM, signal.SIGBREAK]
    KILL_SIGNAL = signal.SIGTERM  # os.kill calls TerminateProcess.
    CREATION_FLAGS = subprocess.CREATE_NEW_PROCESS_GROUP
else:
    STOP_SIGNALS = [signal.SIGINT, signal.SIGTERM, signal.SIGHUP]
    KILL_SIGNAL = signal.SIGKILL
    CREATION_FLAGS = 0


def say(text: str) -> None:
    print(f"\n== {text}", flush=True)


def ignore_stop_signals() -> None:
    """Keeps a second Ctrl+C from interrupting the cleanup."""
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)


def exit_on_signal(number: int, _: object) -> None:
    ignore_stop_signals()
    sys.exit(128 + number)


def build() -> Path:
    say("Building the failover CLI")
    command = ["dotnet", "build", "src/Failover.Cli", "-c", "Release", "-v", "q", "--disable-build-servers"]
    if subprocess.run(command, cwd=ROOT).returncode != 0:
        sys.exit("The build failed.")
    return ROOT / "artifacts/bin/Failover.Cli/release/Failover.Cli.dll"


class Demo:
    def __init__(self, cli: Path, cleanup: ExitStack) -> None:
        self.cleanup = cleanup
        self.failover = ["dotnet", str(cli)] if cli.suffix == ".dll" else [str(cli)]

        # On Windows, a killed process can keep its files open for a moment.
        temporary = tempfile.TemporaryDirectory(prefix="failover-python-", ignore_cleanup_errors=sys.platform == "win32")
        self.directory = cleanup.enter_context(temporary)
        self.ports: set[int] = set()
        self.database = f"{self.directory}/tasks.db"
        self.urls = [f"http://127.0.0.1:{self.reserve_port()}" for _ in MEMBERS]
        self.processes: list[subprocess.Popen[str]] = []
        self.log: list[str] = []

        # The user's own cluster settings must not apply, and temporary files must end up in the directory that is deleted.
        self.environment = {name: value for name, value in os.environ.items() if not name.upper().startswith("FAILOVER_")}
        self.environment.update(TMPDIR=self.directory, TMP=self.directory, FAILOVER_CONFIG=f"{self.directory}/contexts.json")

    def reserve_port(self) -> int:
        reservation = self.cleanup.enter_context(socket.socket())
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        port: int = reservation.getsockname()[1]
        if sys.platform != "linux":  # Only Linux lets a server listen on a port while it stays reserved.
            reservation.close()
        if port in self.ports:
            return self.reserve_port()
        self.ports.add(port)
        return port

    def start(self, *command: str) -> None:
        process = subprocess.Popen(
            command, cwd=HERE, env=self.environment, start_new_session=True, creationflags=CREATION_FLAGS, text=True, errors="replace",
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        reader = threading.Thread(target=self.read_output, args=(process,))

        # The cleanup runs in reverse. The output ends only after server.py, which shares the pipe, has also exited.
        self.cleanup.callback(process.wait)
        self.cleanup.callback(lambda: reader.join() if reader.is_alive() else None)
        self.cleanup.callback(process.kill)
        self.processes.append(process)
        reader.start()

    def read_output(self, process: "subprocess.Popen[str]") -> None:
        for line in process.stdout or []:
            self.log.append(line)
            if line.startswith("server:"):
                print(line, end="", flush=True)

    def start_cluster(self, policy: str) -> None:
        voters = ",".join(f"{member}=127.0.0.1:{self.reserve_port()}" for member in MEMBERS)

        # By default, the same member could resume without approval: after its quarantine, or if its lease expired as well.
        settings = [] if policy == "automatic" else ["--Failover:Elections:dispatcher:Promotion:ApproveReturn=true"]
        for member, url in zip(MEMBERS, self.urls):
            port = self.reserve_port()
            self.start(
                *self.failover, "run", "dispatcher", "--member", member, "--members", voters, "--data", f"{self.directory}/{member}",
                "--http", url, "--anonymous", "--policy", policy, *settings, "--advertise", f"http://127.0.0.1:{port}",
                "--", sys.executable, "server.py", str(port), self.database)
        for name in ["w1", "w2", "w3"]:
            self.start(sys.executable, "worker.py", name, *self.urls)

    def query(self, sql: str) -> list[Any]:
        with closing(sqlite3.connect(self.database, timeout=30)) as db, db:
            return db.execute(sql).fetchall()

    def submit(self, tasks: range) -> None:
        self.query("INSERT INTO tasks (id, number) VALUES " + ", ".join(f"({task}, {task * 200})" for task in tasks))

    def completed(self) -> list[Any]:
        return self.query("SELECT number, result, term FROM tasks WHERE result IS NOT NULL")

    def server_status(self) -> Any:
        return fetch(fetch(f"{self.urls[0]}/failover/elections/dispatcher/leader")["address"] + "/status", {})

    def kill_server(self) -> Any:
        server = self.server_status()
        os.kill(server["pid"], KILL_SIGNAL)
        return server

    def approve_if_requested(self) -> bool:
        if not (fetch(f"{self.urls[0]}/failover/elections/dispatcher").get("request") or {}).get("candidate"):
            return False
        say("No server runs until an operator approves the promotion")
        if sys.stdin.isatty():
            print("Press Enter to approve: ", end="", flush=True)
            sys.stdin.readline()
        arguments = ["approve", "dispatcher", "--server", self.urls[0], "--yes"]
        print(f"$ failover {' '.join(arguments)}", flush=True)
        return subprocess.run([*self.failover, *arguments], env=self.environment).returncode == 0

    def wait_for(self, what: str, attempt: Callable[[], Any]) -> Any:
        """Repeats an attempt until it returns a result, and handles any promotion request that opens meanwhile."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while time.monotonic() < deadline and all(process.poll() is None for process in self.processes):
            try:
                if self.approve_if_requested():
                    deadline = time.monotonic() + TIMEOUT_SECONDS
                if result := attempt():
                    return result
            except REQUEST_ERRORS:
                pass
            time.sleep(0.1)
        sys.exit(f"{''.join(self.log)}\nA process exited or the timeout expired while waiting for {what}. The output is above.")

    def run(self, policy: str) -> None:
        say(f"Starting three members with the {policy} policy, and three workers. Dashboard: {self.urls[0]}/failover/")
        self.start_cluster(policy)
        self.wait_for("the first server", self.server_status)
        self.submit(range(1, 16))
        self.wait_for("the first results", lambda: len(self.completed()) >= 6)

        killed = self.wait_for("a server to kill", self.kill_server)
        say(f"Killed the server of term {killed['term']}. Five more tasks arrive")
        self.submit(range(16, 21))
        self.wait_for("the remaining results", lambda: len(self.completed()) == 20)

        say(f"Starting a server with the old term {killed['term']}, as if it had only been paused")
        stale = subprocess.run(
            [sys.executable, "server.py", "0", self.database],
            cwd=HERE, env={**self.environment, "FAILOVER_TERM": str(killed["term"])}, timeout=TIMEOUT_SECONDS)

        rows = self.completed()
        if stale.returncode != 3 or any(result != count_primes(number) for number, result, _ in rows):
            sys.exit("A check failed: the stale server was not rejected, or a result is wrong.")
        say(f"All {len(rows)} results are correct, and the successor recorded {sum(term > killed['term'] for _, _, term in rows)} of them")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--policy", type=str.lower, choices=["automatic", "operator-approved"], default="automatic")
    parser.add_argument("--cli", type=Path, help="use this Failover.Cli.dll or native failover executable instead of building the CLI")
    arguments = parser.parse_args()
    is_native = arguments.cli is not None and arguments.cli.suffix != ".dll"
    if not is_native and shutil.which("dotnet") is None:
        sys.exit("dotnet was not found. Install the SDK of .NET 11 or later, and add it to PATH.")
    for number in STOP_SIGNALS:
        signal.signal(number, exit_on_signal)
    with ExitStack() as cleanup:
        try:
            Demo((arguments.cli or build()).resolve(), cleanup).run(arguments.policy)
        finally:
            ignore_stop_signals()


if __name__ == "__main__":
    main()

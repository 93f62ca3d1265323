"""Checks in the web sample's logs that no two leaders overlapped, and prints the time without a leader."""

import argparse
import re
import sys
from datetime import datetime
from pathlib import Path

RECORD = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}) (?:\S+ )?(leading|stopped|killed) in term (\d+)")


def read_terms(folder: Path) -> tuple[dict[int, datetime], dict[int, datetime]]:
    """Returns the times at which the leader service of each term started and ended."""
    starts: dict[int, datetime] = {}
    ends: dict[int, datetime] = {}
    for log in folder.rglob("*.log"):
        for text, verb, number in RECORD.findall(log.read_text(errors="replace")):
            time, term = datetime.fromisoformat(text), int(number)
            if verb != "leading":
                ends[term] = max(time, ends.get(term, time))
            elif term in starts:
                sys.exit(f"Two leader services started in term {term}.")
            else:
                starts[term] = time
    return starts, ends


def find_gaps(starts: dict[int, datetime], ends: dict[int, datetime], since: datetime) -> list[float]:
    """Checks every change of leader, and returns the seconds without a leader for those after the given time."""
    terms = sorted(starts)
    if not terms or terms[-1] in ends:
        sys.exit("No leader service is running.")

    gaps = []
    for earlier, later in zip(terms, terms[1:]):
        if earlier not in ends or ends[earlier] >= starts[later]:
            sys.exit(f"Term {later} began at {starts[later]}, before term {earlier} had ended.")
        if starts[later] >= since:
            gaps.append((starts[later] - ends[earlier]).total_seconds())
    return gaps


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--since", type=datetime.fromisoformat, required=True, help="the start of the scenario, in UTC")
    parser.add_argument("--changes", type=int, required=True, help="the minimum number of changes of leader")
    parser.add_argument("--max-gap", type=float, help="the maximum time between two leaders, in seconds")
    arguments = parser.parse_args()

    starts, ends = read_terms(arguments.folder)
    gaps = find_gaps(starts, ends, arguments.since)
    if len(gaps) < arguments.changes:
        sys.exit(f"The leader changed {len(gaps)} times, but the scenario needs at least {arguments.changes} changes.")
    if arguments.max_gap is not None and max(gaps, default=0) > arguments.max_gap:
        sys.exit(f"There was no leader for {max(gaps):.1f} s, which exceeds {arguments.max_gap:g} s.")

    times = ", ".join(f"{gap * 1000:.0f} ms" for gap in gaps)
    print(f"No leaders overlapped. Time without a leader: {times or 'none'}.")


if __name__ == "__main__":
    main()

"""Runs checks.js on each page in WebKitGTK, and exits with 1 if it finds a problem.

usage: open_pages.py LESSON_URL PHONES_URL MEMBER_URL

It embeds the engine, because WebKit's WebDriver cannot install an error handler before a page's own scripts run.
"""
import gzip
import json
import sys
from pathlib import Path

import gi  # type: ignore

gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import Gtk, WebKit2  # type: ignore  # noqa: E402

HERE = Path(__file__).resolve().parent
BROWSER_TESTS = HERE.parents[2] / "tests/Failover.BrowserTests"


def script_for(page: str) -> str:
    fake_stream = "" if page == "dashboard" else (BROWSER_TESTS / "Scripts/fake-stream.js").read_text()
    checks = (HERE / "checks.js").read_text()
    layout = (BROWSER_TESTS / "Scripts/layout.js").read_text()
    recording = gzip.decompress((BROWSER_TESTS / "Recordings/lesson.json.gz").read_bytes()).decode()
    return f"{fake_stream}({checks})('{page}', {recording}, {layout});"


def check(page: str, url: str, width: int, height: int) -> bool:
    """Prints the page's problems, and returns whether it has none."""
    reports: list[list[str]] = []
    view = WebKit2.WebView()
    content = view.get_user_content_manager()
    content.connect("script-message-received", lambda _, message: reports.append(json.loads(message.get_js_value().to_json(0))))
    content.register_script_message_handler("problems")
    content.add_script(
        WebKit2.UserScript(script_for(page), WebKit2.UserContentInjectedFrames.TOP_FRAME, WebKit2.UserScriptInjectionTime.START))

    window = Gtk.Window(default_width=width, default_height=height)
    window.add(view)
    window.show_all()
    view.load_uri(url)
    while not reports:
        Gtk.main_iteration()
    window.destroy()

    problems = reports[0]
    print(f"{page} at {width}x{height}: {'failed' if problems else 'ok'}", *problems, sep="\n  ", flush=True)
    return not problems


def main(lesson: str, phones: str, member: str) -> int:
    results = [
        check("lesson", lesson, 1280, 800),
        check("lesson", lesson, 390, 844),
        check("phone", phones, 390, 844),
        check("report", f"{lesson}/report", 1280, 800),
        check("dashboard", f"{member}/failover/", 1280, 800),
    ]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))

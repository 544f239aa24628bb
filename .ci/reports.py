#!/usr/bin/env python3
"""Reads Surefire's reports of the last run of the tests.

    reports.py skips STAMP [--strict]   lists the skipped tests of the reports that are newer than the file STAMP;
                                        with --strict, one that expected-skips.txt does not list is an error
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
# Surefire records no reason for a class that is skipped in @BeforeAll.
WHOLE_CLASS = "the whole class was skipped; its @BeforeAll says why"
PREFIX = re.compile(r"^([\w.$]+Exception:\s*)?(Assumption failed: |assumption was not met due to: )?(skipped: )?")


def suites(since: float) -> Iterator[ElementTree.Element]:
    for modules in ("*", "*/*"):
        for report in sorted(ROOT.glob(f"{modules}/target/surefire-reports/TEST-*.xml")):
            if report.stat().st_mtime >= since:
                yield ElementTree.parse(report).getroot()


def skips_of(suite: ElementTree.Element) -> Iterator[str]:
    name = suite.attrib["name"].rpartition(".")[2]
    if suite.find("testcase") is None:
        yield f"{name}: {WHOLE_CLASS}"
    for skipped in suite.iter("skipped"):
        reason = PREFIX.sub("", (skipped.get("message") or skipped.text or "").strip())
        yield f"{name}: {(reason.splitlines() or ['no reason was given'])[0].strip()}"


def report_skips(stamp: Path, strict: bool) -> int:
    lines = (ROOT / ".ci/expected-skips.txt").read_text(encoding="utf-8").splitlines()
    expected = [re.compile(line) for line in lines if line and not line.startswith("#")]
    skips = Counter(skip for suite in suites(stamp.stat().st_mtime) for skip in skips_of(suite))
    unexpected = {skip for skip in skips if not any(pattern.match(skip) for pattern in expected)}
    print(f"Skipped tests: {sum(skips.values())}")
    for skip, count in sorted(skips.items()):
        print(f"{count:4}  {skip}{'  (UNEXPECTED)' if strict and skip in unexpected else ''}")
    return int(strict and bool(unexpected))


def main(arguments: list[str]) -> int:
    if len(arguments) >= 2 and arguments[0] == "skips" and arguments[2:] in ([], ["--strict"]):
        return report_skips(Path(arguments[1]), len(arguments) == 3)
    print(__doc__, file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

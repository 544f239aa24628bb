accepted:
  - {finding: lost-write, reason: It must not hide a stale read.}

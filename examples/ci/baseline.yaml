# The findings that do not fail a job. "minos accept" adds entries; see docs/ci.md.
accepted: []

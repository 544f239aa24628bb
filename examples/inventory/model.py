"""The stock of one article, if operations came one at a time."""
import json
import sys

print(json.dumps({"state": 0}), flush=True)
for line in sys.stdin:
    step = json.loads(line)
    level, amount = step["state"], step["value"]
    if step["f"] == "restock":
        after = {"state": level + amount, "result": None}
    elif step["f"] == "reserve":
        after = {"state": level - amount if amount <= level else level, "result": amount <= level}
    else:
        after = {"state": level, "result": level}
    print(json.dumps(after), flush=True)

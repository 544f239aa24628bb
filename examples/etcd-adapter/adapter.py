"""Connects Minos to one etcd member over the JSON gateway.

`adapter.py HOST:PORT` is the adapter. `adapter.py HOST:PORT ACTION [ARGUMENT]` performs one operator action.
"""
import base64
import hashlib
import http.client
import json
import sys
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]
UNAVAILABLE, INDETERMINATE, MISSING, MISMATCH, CONFLICT = 11, 13, 20, 22, 30
GRPC_NOT_FOUND = 5
connection = http.client.HTTPConnection(sys.argv[1])


class StoreError(Exception):
    """Its arguments are one of Maelstrom's error codes and a text."""


def send(path: str, request: Json) -> http.client.HTTPResponse:
    connection.request("POST", "/v3/" + path, json.dumps(request))
    response = connection.getresponse()
    if response.status != 200:
        error = json.load(response)
        raise StoreError(MISSING if error.get("code") == GRPC_NOT_FOUND else INDETERMINATE, str(error))
    return response


def call(path: str, **request: Any) -> Json:
    return dict(json.load(send(path, request)))


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def decode(pair: Json) -> tuple[str, Any]:
    return base64.b64decode(pair["key"]).decode(), json.loads(base64.b64decode(pair.get("value", "")) or "null")


def entry(key: str, value: Any) -> Json:
    return {"key": encode(key), "value": encode(json.dumps(value))}


def under(prefix: str) -> Json:
    return {"key": encode(prefix or "\0"), "range_end": encode(prefix + "\x7f")}


def read(keys: list[str]) -> tuple[Json, list[Json]]:
    """Returns the keys' values at one revision, and the comparisons that hold until one of the keys changes."""
    responses = call("kv/txn", success=[{"request_range": {"key": encode(key)}} for key in keys])["responses"]
    pairs = [each["response_range"].get("kvs", [{"key": encode(key)}])[0] for key, each in zip(keys, responses)]
    unchanged = [{"key": pair["key"], "target": "MOD", "mod_revision": pair.get("mod_revision", 0)} for pair in pairs]
    return dict(map(decode, pairs)), unchanged


def commit(compare: list[Json], writes: Json, otherwise: int = CONFLICT, lease: int = 0) -> Json:
    puts = [{"request_put": entry(key, value) | {"lease": lease}} for key, value in writes.items()]
    response = call("kv/txn", compare=compare, success=puts)
    if not response.get("succeeded"):
        raise StoreError(otherwise, "the comparison failed")
    return response


def transact(steps: list[list[Any]]) -> list[list[Any]]:
    values, unchanged = read([key for _, key, _ in steps])
    writes = {}
    for step in steps:
        kind, key, value = step
        if kind == "r":
            step[2] = values[key]
        else:
            writes[key] = values[key] = value if kind == "w" else (values[key] or []) + [value]
    if writes:
        commit(unchanged, writes)
    return steps


def answer(request: Json) -> Json:
    match request:
        case {"type": "read", "key": key}:
            if (value := read([key])[0][key]) is None:
                raise StoreError(MISSING, "no such key")
            return {"value": value}
        case {"type": "write" | "lease_put", "key": key, "value": value}:
            call("kv/put", **entry(key, value), lease=request.get("lease", 0))
        case {"type": "cas", "key": key, "from": old, "to": new}:
            commit([entry(key, old) | {"target": "VALUE"}], {key: new}, MISMATCH)
        case {"type": "delete", "key": key}:
            call("kv/deleterange", key=encode(key))
        case {"type": "txn", "txn": steps}:
            return {"txn": transact(steps)}
        case {"type": "add", "element": element}:
            call("kv/put", **entry(f"set/{element}", element))
        case {"type": "read"}:
            return {"value": [decode(pair)[1] for pair in call("kv/range", **under("set/")).get("kvs", [])]}
        case {"type": "add", "key": key, "delta": delta}:
            values, unchanged = read([key])
            commit(unchanged, {key: (values[key] or 0) + delta})
        case {"type": "transfer", "from": payer, "to": payee, "amount": amount}:
            values, unchanged = read([payer, payee])
            if (values[payer] or 0) < amount:
                raise StoreError(MISMATCH, "the balance is too low")
            commit(unchanged, {payer: values[payer] - amount, payee: (values[payee] or 0) + amount})
        case {"type": "balances", "accounts": accounts}:
            return {"value": {key: value for key, value in read(accounts)[0].items() if value is not None}}
        case {"type": "list", "prefix": prefix}:
            return {"value": dict(map(decode, call("kv/range", **under(prefix)).get("kvs", [])))}
        case {"type": "lease_grant", "ttl": ttl}:
            granted = call("lease/grant", TTL=ttl)
            return {"lease": granted["ID"], "ttl": int(granted["TTL"])}
        case {"type": "lease_renew", "lease": lease}:
            if int(call("lease/keepalive", ID=lease)["result"].get("TTL", 0)) <= 0:
                raise StoreError(MISSING, "the lease has ended")
        case {"type": "lease_revoke", "lease": lease}:
            call("lease/revoke", ID=lease)
        case {"type": "lock", "lock": lock, "lease": lease}:
            free = {"key": encode(lock), "target": "CREATE", "create_revision": 0}
            return {"token": int(commit([free], {lock: lease}, MISMATCH, lease)["header"]["revision"])}
        case {"type": "unlock", "lock": lock, "lease": lease}:
            held = entry(lock, lease) | {"target": "VALUE"}
            release = {"request_delete_range": {"key": encode(lock)}}
            if not call("kv/txn", compare=[held], success=[release]).get("succeeded"):
                raise StoreError(MISMATCH, "the lease does not hold the lock")
    return {}


def watch(prefix: str) -> Iterator[Json]:
    for line in send("watch", {"create_request": under(prefix)}):
        result = json.loads(line)["result"]
        if result.get("canceled"):
            break
        if result.get("created"):
            yield {"type": "watch_ok"}
        for key, value in (decode(event["kv"]) for event in result.get("events", [])):
            yield {"type": "event", "key": key, "value": value}
    raise StoreError(INDETERMINATE, "the watch has ended")


def responses(request: Json) -> Iterator[Json]:
    try:
        if request["type"] == "watch":
            yield from watch(request["prefix"])
        else:
            yield {"type": request["type"] + "_ok"} | answer(request)
    except StoreError as error:
        yield {"type": "error", "code": error.args[0], "text": error.args[1]}
    except (OSError, http.client.HTTPException, ValueError, KeyError) as error:
        connection.close()
        code = UNAVAILABLE if isinstance(error, ConnectionRefusedError) else INDETERMINATE
        yield {"type": "error", "code": code, "text": repr(error)}


def members() -> dict[str, Json]:
    return {member["peerURLs"][0]: member for member in call("cluster/member/list")["members"]}


def operate(action: str, argument: str = "") -> None:
    match action:
        case "leader":
            leader = call("maintenance/status").get("leader")
            print(*(url for url, member in members().items() if member["ID"] == leader))
        case "members":
            for url, member in members().items():
                print(url, "learner" if member.get("isLearner") else "voter")
        case "add" | "add-learner":
            call("cluster/member/add", peerURLs=[argument], isLearner=action == "add-learner")
        case "remove" | "promote":
            call("cluster/member/" + action, ID=members()[argument]["ID"])
        case "transfer":
            call("maintenance/transfer-leadership", targetID=members()[argument]["ID"])
        case "compact":
            call("kv/compaction", revision=int(call("maintenance/status")["header"]["revision"]) - int(argument))
        case "defragment":
            call("maintenance/defragment")
        case "snapshot":
            parts = [json.loads(line)["result"].get("blob", "") for line in send("maintenance/snapshot", {})]
            copy = b"".join(map(base64.b64decode, parts))
            if hashlib.sha256(copy[:-32]).digest() != copy[-32:]:
                sys.exit("the snapshot does not end with its hash")
        case "metric":
            connection.request("GET", "/metrics")
            lines = connection.getresponse().read().decode().splitlines()
            print(*(line.split()[1] for line in lines if line.startswith(argument)))
        case _:
            sys.exit(f"there is no action {action}")


if len(sys.argv) > 2:
    operate(*sys.argv[2:])
else:
    for message in map(json.loads, sys.stdin):
        for body in responses(message["body"]):
            body["in_reply_to"] = message["body"]["msg_id"]
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)

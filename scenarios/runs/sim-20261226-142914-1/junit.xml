<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="minos.swarm-1" time="0.016" tests="12" errors="0" skipped="1" failures="2">
<properties>
<property name="historyVersion" value="1"/>
<property name="seed" value="1"/>
<property name="scenario" value="swarm-1"/>
<property name="target" value="simulator"/>
<property name="workloadPrefixes" value="/k8s/ kubernetes"/>
<property name="nodes" value="n1"/>
<property name="rate" value="20.0"/>
<property name="concurrency" value="9"/>
<property name="durationMillis" value="2000"/>
<property name="command" value="./minos sim --seconds-simulated 2 --workload kubernetes --seed 1"/>
<property name="version" value="0.2.0"/>
<property name="java" value="17.0.15+6-Debian-1deb12u1"/>
<property name="eventHash" value="556a66425da3321e"/>
<property name="simulated" value="true"/>
<property name="checks" value="api, linearizable-register, watch, lease, durability, convergence, revision, serializable-reads, versions, responses, evidence, simulator"/>
</properties>
<testcase name="api" classname="minos.swarm-1.checks" time="0.003"></testcase>
<testcase name="linearizable-register" classname="minos.swarm-1.checks" time="0.002"></testcase>
<testcase name="watch" classname="minos.swarm-1.checks" time="0.004">
<failure message="No operation explains put /k8s/events/default/event-2=v1 at revision 5. (and 23 more)" type="INVALID">Promise: A watcher is told every change of its keys from its start, once, whole, in order, with the value before it, and in good time.
No operation explains put /k8s/events/default/event-2=v1 at revision 5. (and 23 more)

phantom on key /k8s/events/default/event-2: No operation explains put /k8s/events/default/event-2=v1 at revision 5.

            0.072 s                                     1.164 s
process 13  ├─ #11 watch /k8s/events/* from revision 2 ─┤

#11 process 13 on n1: watch /k8s/events/* from revision 2, ok, 0.072 s to 1.164 s

Response #37 at revision 5: put /k8s/events/default/event-2=v1 at revision 5.

Before it was seen at 0.204 s:
  0.050 s  n1 was seen as the leader of term 2

24 violations like this one, the smallest; fingerprint watch/watch/phantom</failure>
</testcase>
<testcase name="lease" classname="minos.swarm-1.checks" time="0.001"></testcase>
<testcase name="durability" classname="minos.swarm-1.checks" time="0.000"></testcase>
<testcase name="revision" classname="minos.swarm-1.checks" time="0.000"></testcase>
<testcase name="serializable-reads" classname="minos.swarm-1.checks" time="0.000"></testcase>
<testcase name="versions" classname="minos.swarm-1.checks" time="0.006">
<failure message="According to #11 (watch, response #37), /k8s/events/default/event-2 was v1 (mod 5, create 5, version 1, lease 168260759846252077) at revision 5, but it was missing. (and 11 more)" type="INVALID">Promise: Every response shows each key exactly as the writes up to its revision left it: value, lease, version, create revision and mod revision.
According to #11 (watch, response #37), /k8s/events/default/event-2 was v1 (mod 5, create 5, version 1, lease 168260759846252077) at revision 5, but it was missing. (and 11 more)

wrong-presence on key /k8s/events/default/event-2: According to #11 (watch, response #37), /k8s/events/default/event-2 was v1 (mod 5, create 5, version 1, lease 168260759846252077) at revision 5, but it was missing.

            0.072 s                                                   0.215 s
process 13  ├─ #11 watch /k8s/events/* from revision 2 ────────────────┤
process 2    ├─ #31 txn if mod(/k8s/events/default/event-2) = 0 the… ─┤

#11 process 13 on n1: watch /k8s/events/* from revision 2, ok, 0.072 s to 1.164 s
#31 process 2 on n1: txn if mod(/k8s/events/default/event-2) = 0 then {put /k8s/events/default/event-2=v1 (lease 168260759846252077)} → succeeded {ok}, ok at revision 5, 0.186 s to 0.215 s

According to #11 (watch, response #37), /k8s/events/default/event-2 was v1 (mod 5, create 5, version 1, lease 168260759846252077) at revision 5.

Before it was seen at 0.204 s:
  0.050 s  n1 was seen as the leader of term 2

12 violations like this one, the smallest; fingerprint versions/watch/wrong-presence</failure>
</testcase>
<testcase name="responses" classname="minos.swarm-1.checks" time="0.000"></testcase>
<testcase name="simulator" classname="minos.swarm-1.checks" time="0.000"></testcase>
<testcase name="evidence" classname="minos.swarm-1.checks" time="0.000"></testcase>
<testcase name="convergence" classname="minos.swarm-1.checks" time="0.000">
<skipped message="there is one member, and no other to compare it with"/></testcase>
</testsuite>

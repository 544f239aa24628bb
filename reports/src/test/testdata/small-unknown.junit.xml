<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="minos.small" time="30.541" tests="4" errors="2" skipped="0" failures="0">
<properties>
<property name="seed" value="7"/>
<property name="scenario" value="small"/>
<property name="target" value="reference"/>
<property name="nodes" value="n1, n2, n3"/>
<property name="command" value="./minos run small --target reference --seed 7"/>
</properties>
<testcase name="set" classname="minos.small.checks" time="0.001">
<system-out>no anomaly found: 2 elements, none lost</system-out></testcase>
<testcase name="linearizable-register" classname="minos.small.checks" time="30.000">
<error message="key x: search stopped after 30 s with 2,000,000 states" type="UNKNOWN">Guarantee: Each key behaves as one copy.
key x: search stopped after 30 s with 2,000,000 states</error>
</testcase>
<testcase name="f1 partition n1" classname="minos.small.faults" time="0.540"></testcase>
<testcase name="f2 disk-full n2" classname="minos.small.faults" time="0.000">
<error message="the fault had no observed effect" type="UNKNOWN">Without evidence that the fault took effect, the run does not test it.</error>
</testcase>
</testsuite>

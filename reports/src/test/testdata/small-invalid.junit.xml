<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="minos.small" time="0.555" tests="3" errors="0" skipped="0" failures="1">
<properties>
<property name="seed" value="7"/>
<property name="scenario" value="small"/>
<property name="target" value="reference"/>
<property name="nodes" value="n1, n2, n3"/>
<property name="command" value="./minos run small --target reference --seed 7"/>
</properties>
<testcase name="linearizable-register" classname="minos.small.checks" time="0.014">
<failure message="1 of 2 keys is not linearizable" type="INVALID">Findings of the run: 1 new, 0 known. New: stale-read.
Guarantee: Each key behaves as one copy.
1 of 2 keys is not linearizable

nonlinearizable on key x: A read returned x = 1 after the write of 2 had been acknowledged.

           0.120 s           0.134 s             0.143 s
process 1  ├─ #8 write x=3 ───────────────────────▶
process 0   ├─ #9 write x=2 ─┤
process 2                     ├─ #11 read x → 1 ─┤
(▶ indeterminate: may take effect at any later time, or never)

#8 process 1 on n1: write x=3, indeterminate, 0.120 s
#9 process 0 on n1: write x=2, ok at revision 111, 0.130 s to 0.134 s
#11 process 2 on n3: read x → x=1 (mod 2), ok at revision 113, 0.140 s to 0.143 s

A longest linearizable prefix: #9.
Then x is 2; or x is 3.
Next would be
  #11, but read x → 1 is impossible: x is 2
  #11, but read x → 1 is impossible: x is 3

fingerprint linearizable-register/read/stale-read</failure>
</testcase>
<testcase name="set" classname="minos.small.checks" time="0.001">
<system-out>no anomaly found: 2 elements, none lost</system-out></testcase>
<testcase name="f1 partition n1" classname="minos.small.faults" time="0.540"></testcase>
</testsuite>

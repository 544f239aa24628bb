# What runtimes and common libraries log. These rules come before those of every store's profile.
logs:
  crashes:
    # Go's runtime, and its loggers zap and capnslog
    - {kind: panic, message: '^panic: '}
    - {kind: panic, message: 'http2?: panic serving '}
    - {kind: panic, message: '"level":"panic"|"level":"dpanic"'}
    - {kind: fatal, message: '^fatal error: '}
    - {kind: fatal, message: '^SIG(SEGV|BUS|ABRT|ILL|FPE): '}
    - {kind: fatal, message: '"level":"fatal"'}
    - {kind: fatal, message: '^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ C \| '}
    - {kind: race, message: '^WARNING: DATA RACE'}
    - {kind: stack-trace, message: '^goroutine \d+ (\[|gp=0x)'}
    # The JVM and Python
    - {kind: fatal, message: '^# A fatal error has been detected by the Java Runtime Environment'}
    - {kind: fatal, message: 'java\.lang\.(OutOfMemoryError|StackOverflowError|NoClassDefFoundError|NoSuchMethodError)'}
    - {kind: panic, message: '^Exception in thread "'}
    - {kind: panic, message: '\b[Ii]nvariant (violated|broken|failed)'}
    - {kind: stack-trace, message: '^Traceback \(most recent call last\):'}
    - {kind: stack-trace, message: '^\s*+at [\w.$/]+\.[\w$<>]++\((\w+\.java:\d+|Native Method|Unknown Source)\)'}
    # Rust, and the sanitizers of Clang and GCC. The process may live on after any of these.
    - {kind: panic, message: '^thread ''[^'']*''( \(\d+\))? panicked at '}
    - {kind: fatal, message: '^==\d+==\s?(ERROR|WARNING): (Address|Memory|HWAddress)Sanitizer: '}
    - {kind: race, message: '^WARNING: ThreadSanitizer: '}
    - {kind: fatal, message: '^\S+:\d+:\d+: runtime error: '}
    # In an SQL database's log, or quoted by its client, FATAL ends only one session.
    # An entry of a harmless level only quotes the word.
    - kind: fatal
      message: '^(?!\s*\{.*"(?:level|severity)": ?"(?i:trace|debug|info|warn))(?!(?>.*?\b(?=(?:ERROR|TRACE|DEBUG|INFO|level=(?:trace|debug|info))\b))(?!ERROR).*FATAL).*(?<!PSQLException: )\bFATAL\b(?!:  |.*\(SQLSTATE )'
  crashReport: ['^panic: |^fatal error: |^Exception in thread|^Traceback |"level":"(?:panic|fatal)"| C \| |\bFATAL\b']
  noSpace: ['(?i)no.space|ENOSPC|space exceeded|disk (is )?full|quota exceeded']
  snapshotSaved: ['saved (a )?snapshot']

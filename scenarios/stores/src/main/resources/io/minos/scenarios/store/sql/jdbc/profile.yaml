# An existing SQL database. The dialect says what each isolation level guarantees.
scenario: isolation
guarantees: {byDefault: true, settle: 2s}

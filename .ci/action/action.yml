name: Minos
description: Installs Minos, tests a key-value store under faults, and publishes the verdict and the report.
inputs:
  args:
    description: >-
      A command of Minos without --out, such as "run --target etcd:./my-store". Quotes group words, and nothing is
      expanded. If it is empty, the action only puts minos on the PATH of later steps.
    default: ""
  version:
    description: The release of Minos to download, such as 0.4.0. Without it and without a package, the action builds Minos.
    default: ""
  releases:
    description: >-
      The URL under which a release's files lie, as URL/vVERSION/FILE. If it is empty, they come from the releases of
      the action's own repository.
    default: ""
  package:
    description: The path or URL of the tar.gz that "./minos package" makes, in place of a version.
    default: ""
  baseline:
    description: The file with the accepted findings, which the command gets as --baseline.
    default: ""
  out:
    description: The directory for the results. It must be new or empty, unless the command resumes.
    default: verdict
  artifact:
    description: The name of the artifact with that directory, which must be unique in the workflow. Empty uploads none.
    default: verdict
outputs:
  exit-code:
    description: The exit code of Minos. 0 is a pass, 1 a finding, 2 UNKNOWN, 254 wrong usage, and 255 a failure of Minos.
    value: ${{ steps.run.outputs.exit-code || steps.download.outputs.exit-code || steps.install.outputs.exit-code }}
runs:
  using: composite
  steps:
    # This step is the first, so that no nested action can have changed github.action_repository.
    - id: download
      if: inputs.version != ''
      shell: bash
      env:
        VERSION: ${{ inputs.version }}
        RELEASES: ${{ inputs.releases }}
        PACKAGE: ${{ inputs.package }}
        REPOSITORY: ${{ github.action_repository || github.repository }}
      run: bash "$GITHUB_ACTION_PATH/step" download
    - id: sources
      if: inputs.version == '' && inputs.package == ''
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/step" identify
    - uses: actions/cache/restore@v6
      id: cache
      if: inputs.version == '' && inputs.package == ''
      with:
        path: ${{ runner.temp }}/minos
        key: ${{ steps.sources.outputs.key }}
    - id: install
      if: inputs.version == ''
      shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
      run: bash "$GITHUB_ACTION_PATH/step" install
    # Saved at once, because the cache action saves nothing after a job that failed.
    - uses: actions/cache/save@v6
      if: inputs.version == '' && inputs.package == '' && steps.cache.outputs.cache-hit != 'true'
      with:
        path: ${{ runner.temp }}/minos
        key: ${{ steps.sources.outputs.key }}
    - id: run
      if: inputs.args != ''
      shell: bash
      env:
        ARGS: ${{ inputs.args }}
        BASELINE: ${{ inputs.baseline }}
        OUT: ${{ inputs.out }}
      run: bash "$GITHUB_ACTION_PATH/step" run
    - uses: actions/upload-artifact@v7
      if: always() && inputs.args != '' && inputs.artifact != ''
      with:
        name: ${{ inputs.artifact }}
        path: |
          ${{ inputs.out }}
          !${{ inputs.out }}/**/nodes/*.data/**

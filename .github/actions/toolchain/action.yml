name: Toolchain
description: Installs the Rust and Node versions that all workflows use.
inputs:
  cache:
    description: Whether to reuse the dependencies of earlier runs. A release builds from scratch.
    default: "true"
runs:
  using: composite
  steps:
    # A container job runs as root, but the runner's user owns its home and its checkout. Firefox
    # refuses such a home, and Git such a checkout.
    - run: |
        if [ "$(id -u)" = 0 ]; then
          chown -R 0:0 "$HOME"
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
        fi
      shell: bash
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 26
        cache: ${{ inputs.cache == 'true' && 'npm' || '' }}
        cache-dependency-path: www/package-lock.json
    # The rust-version of Cargo.toml. A newer clippy would add lints and fail the tests.
    - run: |
        rustup toolchain install 1.100 --no-self-update --profile minimal
        echo RUSTUP_TOOLCHAIN=1.100 >> "$GITHUB_ENV"
      shell: bash
    - if: inputs.cache == 'true'
      uses: Swatinem/rust-cache@779680da715d629ac1d338a641029a2f4372abb5 # v2.8.2
      with:
        workspaces: |
          . -> target
          xtask/bindgen -> ../../target/bindgen

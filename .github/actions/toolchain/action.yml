name: Toolchain
description: Installs the Rust and Node versions that all workflows use.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 24
    # The rust-version of Cargo.toml. A newer clippy would add lints and fail the tests.
    - run: |
        rustup toolchain install 1.95 --no-self-update --profile minimal
        echo RUSTUP_TOOLCHAIN=1.95 >> "$GITHUB_ENV"
      shell: bash

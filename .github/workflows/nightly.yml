# Fuzzes new seeds every night. A failed job uploads the counterexample as a .zlab file, with a
# report that contains its lab link. Also runs every test with its whole sweep, and performs many
# random actions in the page.
name: Nightly

on:
  workflow_dispatch:
  schedule:
    - cron: "17 3 * * *"

permissions:
  contents: read

jobs:
  fuzz:
    strategy:
      fail-fast: false
      matrix:
        servers: [3, 5, 7]
        part: [1, 2]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      # Set the repository variable LAB_URL if the lab is not at the default Pages address.
      - run: >-
          cargo xtask fuzz "$GITHUB_RUN_NUMBER" "$SHARD"
          --servers "$SERVERS" --seconds 1800 --jobs 4 --faults everything
          --page "${LAB_URL:-https://$GITHUB_REPOSITORY_OWNER.github.io/${GITHUB_REPOSITORY#*/}/}"
        env:
          SHARD: ${{ strategy.job-index }}
          SERVERS: ${{ matrix.servers }}
          LAB_URL: ${{ vars.LAB_URL }}
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: counterexample-${{ strategy.job-index }}
          path: target/fuzz

  whole-tests:
    runs-on: ubuntu-24.04
    # The tests install the browsers from Debian's packages.
    container:
      image: rust:1.100-bookworm
      # The layer `containers` runs Podman inside this container.
      options: --init --shm-size 2g --privileged
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The previous release is built from the history.
          fetch-depth: 0
      - uses: ./.github/actions/toolchain
      # A failure of the random actions prints them, and the command that repeats them.
      - run: cargo xtask test all
        env:
          RANDOM_ACTIONS: 5000
          RANDOM_SEED: ${{ github.run_number }}

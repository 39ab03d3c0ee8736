# Publishes the lab on GitHub Pages. In the repository's settings, choose "GitHub Actions" as the
# source of Pages. Start the workflow by hand once; after that, every push to main runs it.
name: Page

on:
  workflow_dispatch:
  push:
    branches: [main]

permissions:
  contents: read

# Deployments run one at a time, and are not cancelled.
concurrency:
  group: pages

jobs:
  build:
    # Skipped in forks that have not enabled Pages.
    if: github.event_name == 'workflow_dispatch' || github.event.repository.has_pages
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: cargo xtask page
        env:
          VITE_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.sha }}
      - run: cargo xtask size
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: www/dist

  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - id: publish
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0

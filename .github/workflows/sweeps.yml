# Runs every sampled sweep in full, and the property tests with a new seed. It publishes nothing.
name: sweeps

on:
  schedule:
    - cron: "23 2 * * 6"
  workflow_dispatch:
    inputs:
      seed:
        description: TEST_SEED, to repeat an earlier run
        required: false

permissions:
  contents: read

env:
  TEST_RUNS: 200
  TEST_SEED: ${{ inputs.seed || github.run_number }}

jobs:
  sweep:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        script:
          - test
          - test:dotnet
          - test:slow -- --shard=1/6
          - test:slow -- --shard=2/6
          - test:slow -- --shard=3/6
          - test:slow -- --shard=4/6
          - test:slow -- --shard=5/6
          - test:slow -- --shard=6/6
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - if: matrix.script == 'test:dotnet'
        uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 11.0.x
      - run: npm ci
      - run: npm run ${{ matrix.script }}
      - if: failure()
        run: echo "::error::To repeat this failure, run TEST_RUNS=$TEST_RUNS TEST_SEED=$TEST_SEED npm run ${{ matrix.script }}"

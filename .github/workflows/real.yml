# Compares the simulation with real programs. It runs in real time, so it is only started manually.
name: real programs

on: workflow_dispatch

permissions:
  contents: read

jobs:
  real:
    runs-on: ubuntu-latest
    # The versions here are those in tests/real/observed. Debian 12 has HAProxy 2.6 and nginx 1.22.
    container:
      image: node:26-bookworm
      # Reaps the children of killed programs.
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - name: Install HAProxy, nginx and moto
        run: |
          apt-get update -q
          apt-get install -y -q haproxy nginx pipx
          PIPX_BIN_DIR=/usr/local/bin pipx install 'moto[server]==5.2.1'
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: real
          create-args: --channel conda-forge etcd=3.4.16 consul=1.7.3 rabbitmq-server=4.2.5
          init-shell: none
      - run: echo "$MAMBA_ROOT_PREFIX/envs/real/bin" >> "$GITHUB_PATH"
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 11.0.x
      - run: npm ci
      - run: npm run test:real

# Runs the README's first command and the package on Windows. Publishing doesn't wait for this workflow.
name: windows

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The published package is built on Linux too.
  pack:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm pack
      - name: Add a worker in each language
        run: |
          mkdir 'my work'
          mv lockstep-*.tgz 'my work'
          cp tests/programs/cases/worker/right-retry-helper.ts 'my work/worker.ts'
          cp csharp/programs/worker/bad-day.cs 'my work/Worker.cs'
      - uses: actions/upload-artifact@v6
        with:
          name: package
          path: my work
          retention-days: 1

  grade:
    needs: pack
    runs-on: windows-latest
    timeout-minutes: 20
    defaults:
      run:
        # Many users' paths have a space.
        working-directory: my work
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: package
          path: my work
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 11.0.x
      # Each command has its own step, because PowerShell reports only the last exit status.
      - run: Add-Content $env:GITHUB_ENV "PACKAGE=$((Get-Item lockstep-*.tgz).Name)"
      # The page prints this command.
      - run: npx --no-audit --prefix . ./$env:PACKAGE build worker Worker.cs
        shell: powershell
      - run: npx --no-audit --prefix . ./%PACKAGE% build worker worker.ts
        shell: cmd
      - run: npm install --global --no-audit ./$env:PACKAGE
      - run: lockstep build worker worker.ts
      - run: lockstep build worker Worker.cs
      - run: lockstep sweep defaults-sqs --vary VisibilityTimeout=30,60,5m

  start:
    runs-on: windows-latest
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        include:
          - { shell: powershell, flag: -Command }
          - { shell: cmd, flag: /c }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: npm start installs the dependencies and serves the page
        run: |
          $server = Start-Process ${{ matrix.shell }} '${{ matrix.flag }} npm start' -NoNewWindow -PassThru
          curl.exe --fail --silent --show-error --retry 120 --retry-delay 5 --retry-all-errors --output page.html http://localhost:5173/
          $status = $LASTEXITCODE
          taskkill /pid $server.Id /t /f
          exit $status

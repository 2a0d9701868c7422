# For .github/workflows/. Expects swarmsim's sources as a submodule in tools/swarmsim, and your scenarios in scenarios/.
name: swarm
on: [push]
jobs:
  scenarios:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: {submodules: true}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: ./tools/swarmsim
        with: {arguments: scenarios/}

  shards:
    needs: scenarios  # which fills the cache
    runs-on: ubuntu-latest
    strategy:
      matrix: {shard: [0, 1, 2, 3]}
    steps:
      - uses: actions/checkout@v7
        with: {submodules: true}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: ./tools/swarmsim
        with:
          command: fuzz
          arguments: --seeds ${{ github.sha }} --time 5m --failures 1 --shard ${{ matrix.shard }}/4 --out part
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: part${{ matrix.shard }}
          path: part

  verdict:
    needs: shards
    if: ${{ !cancelled() && needs.shards.result != 'skipped' }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: {submodules: true}
      - uses: actions/download-artifact@v8
        with: {path: parts}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: ./tools/swarmsim
        with: {command: fuzz, arguments: --merge parts}

/** The use of a stage action. A slider has a value. */
export type Press = readonly [atMs: number, action: string, value?: number];

type Attempts = { readonly [name: string]: readonly Press[] };

/** By `<workshop>/<step>`. Every goal needs a solution. `misses` are the decoys and near misses. */
export const GOAL_ATTEMPTS: { readonly [step: string]: { readonly solutions: Attempts; readonly misses: Attempts } } = {
  '03-leader-election/cut-off': {
    solutions: {
      'cutting the links': [[3_000, 'cut-from-standbys']],
      'a kill, then a cut': [
        [2_000, 'kill-leader'],
        [8_000, 'cut-from-standbys'],
      ],
    },
    misses: { 'a kill': [[3_000, 'kill-leader']] },
  },
  '03-leader-election/pause': {
    solutions: {
      'a pause during a write': [[4_400, 'pause-leader']],
      'a pause at the end of a write': [[9_650, 'pause-leader']],
    },
    misses: { 'a kill': [[4_400, 'kill-leader']], 'a pause between two writes': [[4_850, 'pause-leader']] },
  },
  '04-consensus/quorum': {
    solutions: {
      'three followers': [
        [700, 'kill-follower'],
        [800, 'kill-follower'],
        [900, 'kill-follower'],
      ],
      'three leaders': [
        [700, 'kill-leader'],
        [1_300, 'kill-leader'],
        [2_000, 'kill-leader'],
      ],
    },
    misses: {
      'one failover': [[700, 'kill-leader']],
      'two kills': [
        [700, 'kill-follower'],
        [800, 'kill-leader'],
      ],
    },
  },
  '04-consensus/partition': {
    solutions: { 'one server': [[700, 'cut-off', 1]], 'two servers': [[700, 'cut-off', 2]] },
    misses: {
      'a kill': [[700, 'kill-leader']],
      'three servers': [[700, 'cut-off', 3]],
      'four servers': [[700, 'cut-off', 4]],
    },
  },
  '04-consensus/retries': {
    solutions: { 'a lost reply': [[800, 'lose-reply']], 'the last reply': [[1_150, 'lose-reply']] },
    misses: { 'a lost request': [[800, 'lose-request']], 'a press after the last job': [[1_400, 'lose-reply']] },
  },
  '04-consensus/stale-read': {
    solutions: {
      'a read after the write': [
        [950, 'client-2-writes'],
        [1_100, 'client-1-reads'],
      ],
    },
    misses: {
      'a read alone': [[950, 'client-1-reads']],
      'a read during the write': [
        [950, 'client-2-writes'],
        [960, 'client-1-reads'],
      ],
    },
  },
};

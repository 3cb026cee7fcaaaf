import { useEffect, useRef, useState } from 'react';
import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { describeFruitlessSearch } from '#runs/analysis/descriptions.ts';
import { getDefaultFaultMix } from '#runs/analysis/randomFaults.ts';
import type { ShrunkRun } from '#runs/analysis/worker.ts';
import { Button } from '../../../ui/index.ts';
import { getEventLimit, requestAnalysis } from '../../session/analysis/analysisClient.ts';
import { useSession } from '../../session/useSession.ts';
import { describeError } from './describeError.ts';
import styles from './FaultSweep.module.css';

/** The search pauses after this many runs: random search finds most failures early, and some never. */
const BATCH_SIZE = 300;

type Search = {
  readonly runCount: number;
  readonly state: 'trying' | 'over' | 'failed';
  readonly found?: ShrunkRun;
  readonly limit?: EventLimit | undefined;
};

export type RandomFaultSearchProps = {
  readonly run: Scenario;
  readonly onOpen: (scenario: Scenario) => void;
};

/** Offered if no single fault breaks an invariant: tries other seeds with random faults until one does. */
export function RandomFaultSearch({ run, onOpen }: RandomFaultSearchProps) {
  const world = useSession((state) => state.world);
  const invariants = useSession((state) => state.frontier.invariants);
  const mix = getDefaultFaultMix(run, world);
  const [search, setSearch] = useState<Search>();
  const cancel = useRef(() => {});
  useEffect(() => () => cancel.current(), []);

  const trySeed = (seed: number) => {
    setSearch({ runCount: seed - 1, state: 'trying' });
    const holdingIds = invariants.flatMap(({ id, verdict }) => (verdict.kind === 'broken' ? [] : [id]));
    cancel.current = requestAnalysis({ kind: 'fuzz', scenario: run, promises: holdingIds, mix, seed }, (message) => {
      cancel.current();
      if (message.kind !== 'fuzzed') setSearch({ runCount: seed - 1, state: 'failed', limit: getEventLimit(message) });
      else if (message.short) setSearch({ runCount: seed, state: 'over', found: message.short });
      else if (seed % BATCH_SIZE === 0) setSearch({ runCount: seed, state: 'over' });
      else trySeed(seed + 1);
    });
  };

  if (search?.state === 'trying')
    return (
      <div className={styles.randomSearch}>
        <p role="status">{search.runCount === 0 ? 'Trying …' : `${search.runCount} runs tried …`}</p>
        <Button
          size="small"
          onClick={() => {
            cancel.current();
            setSearch({ ...search, state: 'over' });
          }}
        >
          Stop
        </Button>
      </div>
    );
  const found = search?.found;
  if (found)
    return (
      <div className={styles.randomSearch}>
        <p role="status">{`Run ${search.runCount} violates a guarantee: ${found.words.join(' ')}`}</p>
        <Button size="small" onClick={() => onOpen(found.scenario)}>
          Watch the minimal repro
        </Button>
      </div>
    );
  return (
    <div className={styles.randomSearch}>
      {search && (
        <p role="status">
          {search.state === 'failed'
            ? search.limit
              ? describeError(search)
              : 'The search ended with an error.'
            : describeFruitlessSearch(search.runCount, mix)}
        </p>
      )}
      <Button size="small" onClick={() => trySeed((search?.runCount ?? 0) + 1)}>
        {search ? 'Try more runs' : 'Try several faults together'}
      </Button>
    </div>
  );
}

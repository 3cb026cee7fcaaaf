import { useEffect, useRef, useState } from 'react';
import { describeFruitlessSearch } from '../../../analysis/descriptions.ts';
import { getDefaultFaultMix } from '../../../analysis/randomFaults.ts';
import type { ShrunkRun } from '../../../analysis/worker.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { Button } from '../../../ui/index.ts';
import { askLab } from '../labWorker.ts';
import { useSession } from '../useSession.ts';
import styles from './Hindsight.module.css';

/** After so many runs it asks whether to go on: chance finds most things early, and some never. */
const RUNS_AT_A_TIME = 300;

type Search = {
  readonly tried: number;
  readonly state: 'trying' | 'over' | 'failed';
  readonly found?: ShrunkRun;
};

export type SeveralFaultsProps = {
  readonly run: Scenario;
  readonly onOpen: (scenario: Scenario) => void;
};

/** Where no single fault does harm: runs with other seeds and random faults, until one of them breaks a promise. */
export function SeveralFaults({ run, onOpen }: SeveralFaultsProps) {
  const world = useSession((state) => state.world);
  const promises = useSession((state) => state.frontier.promises);
  const mix = getDefaultFaultMix(run, world);
  const [search, setSearch] = useState<Search>();
  const stop = useRef(() => {});
  useEffect(() => () => stop.current(), []);

  const attack = (seed: number) => {
    setSearch({ tried: seed - 1, state: 'trying' });
    const kept = promises.flatMap(({ id, verdict }) => (verdict.kind === 'broken' ? [] : [id]));
    stop.current = askLab({ kind: 'attack', scenario: run, promises: kept, mix, seed }, (message) => {
      stop.current();
      if (message.kind !== 'attacked') setSearch({ tried: seed - 1, state: 'failed' });
      else if (message.short) setSearch({ tried: seed, state: 'over', found: message.short });
      else if (seed % RUNS_AT_A_TIME === 0) setSearch({ tried: seed, state: 'over' });
      else attack(seed + 1);
    });
  };

  if (search?.state === 'trying')
    return (
      <div className={styles.several}>
        <p role="status">{search.tried === 0 ? 'Trying …' : `${search.tried} runs tried …`}</p>
        <Button
          size="small"
          onClick={() => {
            stop.current();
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
      <div className={styles.several}>
        <p role="status">{`Run ${search.tried} breaks a promise: ${found.words.join(' ')}`}</p>
        <Button size="small" onClick={() => onOpen(found.scenario)}>
          Watch the short run
        </Button>
      </div>
    );
  return (
    <div className={styles.several}>
      {search && (
        <p role="status">
          {search.state === 'failed' ? 'The search ended with an error.' : describeFruitlessSearch(search.tried, mix)}
        </p>
      )}
      <Button size="small" onClick={() => attack((search?.tried ?? 0) + 1)}>
        {search ? 'Try more runs' : 'Try several faults at once'}
      </Button>
    </div>
  );
}

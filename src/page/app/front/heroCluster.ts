import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Catalogue } from '#engine/simulation/scenarios/catalogue.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getHeroScenario } from './heroScenario.ts';

/* The Raft cluster in the front page's hero. It looks after itself, and writes neither the URL nor storage. */

/** A killed server restarts after this much simulated time, so that the cluster always regains its quorum. */
const DOWNTIME_MICROS = msToMicros(700);
/** The run starts again after this much simulated time, which bounds its recording. It is two minutes of watching. */
const MAX_RUN_MICROS = msToMicros(12_000);
/** It doesn't start again so soon after a kill, because someone is watching what follows. */
const QUIET_MICROS = msToMicros(3_000);

/** A server, or the one that leads. */
export type KillTarget = Address | 'leader';

export type ClusterStatus = {
  readonly headline: string;
  readonly hasLeader: boolean;
  /** Such as "Server 4 leads term 2." Empty for the first leader, and while there is none. */
  readonly newLeader: string;
};

export const openCluster = ({ worlds, presets }: Catalogue): Session =>
  createSession({ world: worlds[0]!, scenario: getHeroScenario(presets) });

export function getClusterStatus({ world, scenario, frame: { metrics } }: SessionState): ClusterStatus {
  const leader = metrics.get('leader')?.value ?? 0;
  const term = metrics.get('term')?.value ?? 0;
  return {
    headline: world.headline(scenario.headline ?? '', metrics, false),
    hasLeader: leader > 0,
    newLeader: leader > 0 && term > 1 ? `Server ${leader} leads term ${term}.` : '',
  };
}

/** Does nothing if the target is not a running server. */
export function killServer(session: Session, target: KillTarget): void {
  const { frame, perform } = session.getState();
  const address = target === 'leader' ? `server-${frame.metrics.get('leader')?.value}` : target;
  const process = frame.view.process(address);
  if (process?.kind === 'server' && process.status === 'up') perform({ do: 'crash', target: address });
}

/** Restarts killed servers, and from time to time the run itself. Returns an unsubscribe function. */
export function superviseCluster(session: Session): () => void {
  const crashTimes = new Map<Address, Micros>();
  return session.subscribe(({ frame: { view }, viewMicros, pendingSeekMicros, scenario, opened, ...actions }) => {
    if (pendingSeekMicros !== undefined) return;
    for (const address of view.addresses()) {
      if (view.process(address)?.status !== 'crashed') crashTimes.delete(address);
      else crashTimes.set(address, Math.min(crashTimes.get(address) ?? viewMicros, viewMicros));
    }
    const [dueAddress] = [...crashTimes].find(([, atMicros]) => viewMicros - atMicros >= DOWNTIME_MICROS) ?? [];
    if (dueAddress !== undefined) return actions.perform({ do: 'restart', target: dueAddress });

    const lastActionMicros = msToMicros(scenario.script.at(-1)?.atMs ?? 0);
    if (actions.playing && viewMicros >= Math.max(MAX_RUN_MICROS, lastActionMicros + QUIET_MICROS)) {
      actions.open(opened, { isUrlNavigation: true });
      actions.play();
    }
  });
}

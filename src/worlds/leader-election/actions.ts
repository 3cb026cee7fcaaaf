import type { Address, Parameters, WorldView } from '../../kernel/types.ts';
import { cutOffInTurn, cutOffRange } from '../../scenarios/cutOffInTurn.ts';
import { messagesLost } from '../../scenarios/messagesLost.ts';
import type { StageAction } from '../../scenarios/types.ts';
import { getLeaseTiming } from './protocol/index.ts';
import { resolveRoleOfLeaderElection } from './roles.ts';

const leaderOf = (view: WorldView): Address | undefined => resolveRoleOfLeaderElection('leader', view, () => 0);

const coordinatorsOf = (view: WorldView): readonly Address[] =>
  view.addresses().filter((address) => view.process(address)!.kind === 'coordinator');

/** How long a leader must be silent before another one leads, about. */
function replacedAfterMs(parameters: Parameters): number {
  const ms = (name: string) => parameters[name] as number;
  switch (parameters.strategy) {
    case 'bully':
      return ms('failureTimeoutMs') + ms('answerTimeoutMs');
    case 'heartbeat':
      return ms('failureTimeoutMs');
    case 'lockDelay':
      return getLeaseTiming(parameters).durationMs + ms('lockDelayMs');
    default:
      return getLeaseTiming(parameters).durationMs;
  }
}

/** Twice that time, so that another one leads when the paused leader continues. */
const pauseMs = (parameters: Parameters): number => 2 * replacedAfterMs(parameters);

/** What you can do on the stage of the election. */
export const leaderElectionActions: readonly StageAction[] = [
  {
    id: 'kill-leader',
    kind: 'press',
    label: 'Kill the leader',
    shortLabel: 'Kill',
    icon: 'kill',
    sentence: 'The coordinator that leads crashes. It can’t tell anyone.',
    key: 'K',
    isMain: true,
    command: (view) => (leaderOf(view) === undefined ? undefined : { do: 'crash', target: 'leader' }),
  },
  {
    id: 'pause-leader',
    kind: 'press',
    label: 'Pause the leader',
    shortLabel: 'Pause',
    icon: 'pause',
    sentence:
      'The leader stands still until another one has had time to take over. Then it continues, and doesn’t know that it was paused.',
    command(view) {
      const leader = leaderOf(view);
      if (leader === undefined || view.process(leader)!.status === 'paused') return undefined;
      return { do: 'pause', target: 'leader', forMs: pauseMs(view.parameters) };
    },
  },
  messagesLost,
  {
    id: 'cut-off',
    kind: 'cutOff',
    label: 'Cut off',
    icon: 'cut',
    sentence:
      'These coordinators can’t reach anyone else, and nobody can reach them. The leader is cut off first, then its neighbours.',
    range: (view) => cutOffRange(coordinatorsOf(view), view),
    sides: (view, count) => [cutOffInTurn(coordinatorsOf(view), view, leaderOf(view)).slice(0, count), ['rest']],
  },
];

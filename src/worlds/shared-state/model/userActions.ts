import type { Address, CommandOf } from '#engine/simulation/kernel/types.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import { allowsFailover, hasRestartPolicy, MAX_APPS, type Params } from './parameters.ts';
import { isTerminated } from './protocol/app.ts';
import { RELAY, WEB_APP, WORKER } from './protocol/constants.ts';
import { type App, findFailoverObstacle, getApp, getApps, getDatabase } from './queries.ts';
import type { SharedState, View } from './types.ts';

type Action = StageAction<SharedState>;
type Command = CommandOf<SharedState>;

const isRunning = (view: View, address: Address): boolean => getApp(view, address)?.data !== undefined;

const crash = (view: View, target: Address | undefined): Command | undefined =>
  target !== undefined && isRunning(view, target) ? { do: 'crash', target } : undefined;

/** A crash shows most on an app that holds a lock or works on a job. */
function getBusiestApp(view: View): Address | undefined {
  const apps = getApps(view).filter(({ data }) => data !== undefined && !isTerminated(data, view.parameters));
  const holder = apps.find(({ address }) => getDatabase(view).locks.some(({ holder }) => holder === address));
  return (holder ?? apps.find(({ state }) => state === 'working') ?? apps[0])?.address;
}

const isIdle = ({ state }: App): boolean => state === 'idle';
const isIdleOrCommitting = (app: App): boolean => isIdle(app) || app.data?.pending?.message.kind === 'commit';

function areAllLikesAdded(view: View, isDone = isIdle): boolean {
  const running = getApps(view).filter(({ data }) => data !== undefined);
  return view.parameters.task === 'count' && running.length > 0 && running.every(isDone);
}

export const getStepCommand = (view: View, target: Address): Command | undefined =>
  view.parameters.byHand && isRunning(view, target) ? { do: 'step', target } : undefined;

/** Suggests the apps in turn, leaving out one that has finished or is blocked. */
export function getNextActionId(view: View, latest: Command | undefined): string | undefined {
  if (!view.parameters.byHand) return undefined;
  if (areAllLikesAdded(view)) return 'like';
  const steppable = getApps(view).filter(
    ({ kind, status, state, data }) => kind === 'app' && status === 'up' && state !== 'idle' && !data?.blockedBy,
  );
  const next = steppable.find(({ address }) => latest?.do === 'step' && address > latest.target) ?? steppable[0];
  return next && `step-${next.address}`;
}

const createStepAction = (address: Address): Action => ({
  id: `step-${address}`,
  kind: 'press',
  label: `Step ${address.replace('-', ' ')}`,
  icon: 'write',
  sentence: 'Runs the next line of its program.',
  getDisabledReason: ({ parameters }) =>
    parameters.byHand ? 'That process isn’t running.' : 'The apps run by themselves in this run.',
  command: (view) => getStepCommand(view, address),
});

const listApps = (count: number): Address[] => Array.from({ length: count }, (_, index) => `app-${index + 1}`);

const createKillAction = (address: Address): Action => ({
  id: `kill-${address}`,
  kind: 'press',
  label: `Kill the ${address}`,
  icon: 'kill',
  sentence: `The ${address} crashes.`,
  getDisabledReason: () => `The ${address} isn’t running.`,
  command: (view) => crash(view, address),
});

/** The buttons on the stage. */
export const sharedStateActions: readonly Action[] = [
  {
    id: 'kill-app',
    kind: 'press',
    label: 'Kill an app',
    icon: 'kill',
    sentence: 'The app crashes immediately. If there are several apps, the busiest one crashes.',
    key: 'K',
    getCurrentLabel: ({ parameters }) => (parameters.task === 'upload' ? 'Kill the web app' : 'Kill an app'),
    getDisabledReason: ({ parameters }) =>
      parameters.task === 'upload' ? 'The web app isn’t running.' : 'No app is running.',
    command: (view) => crash(view, view.parameters.task === 'upload' ? WEB_APP : getBusiestApp(view)),
  },
  {
    id: 'restart-app',
    kind: 'press',
    label: 'Restart',
    icon: 'add',
    sentence: 'The first app that isn’t running starts again.',
    getDisabledReason: () => 'No app is down.',
    command(view) {
      const target = getApps(view).find(({ status }) => status === 'crashed')?.address;
      return target === undefined ? undefined : { do: 'restart', target };
    },
  },
  {
    id: 'add-app',
    kind: 'press',
    label: 'Add an app',
    icon: 'add',
    sentence: 'One more app runs the same program.',
    getDisabledReason: ({ parameters }) =>
      parameters.task === 'upload'
        ? 'This run can have only one web app.'
        : `You can’t have more than ${MAX_APPS} apps.`,
    command: ({ parameters: { apps, task } }) =>
      task !== 'upload' && apps < MAX_APPS ? { do: 'set', parameter: 'apps', value: apps + 1 } : undefined,
  },
  createKillAction(RELAY),
  createKillAction(WORKER),
  {
    id: 'like',
    kind: 'press',
    label: 'Like again',
    icon: 'add',
    sentence: 'Each app gets one more like to add.',
    // The run pauses at its verdict before the last commit's reply has arrived.
    getDisabledReason: (view) => {
      if (view.parameters.task !== 'count') return 'This run doesn’t count likes.';
      return getApps(view).some(({ data }) => data !== undefined)
        ? 'An app is still adding its like.'
        : 'No app is running.';
    },
    command: (view) => (areAllLikesAdded(view, isIdleOrCommitting) ? { do: 'like' } : undefined),
  },
  {
    id: 'upload',
    kind: 'press',
    label: 'Upload a photo',
    icon: 'add',
    sentence: 'A customer uploads one more photo.',
    getDisabledReason: () => 'This run has no uploads.',
    command: (view) => (view.process('producer') ? { do: 'submit' } : undefined),
  },
  {
    id: 'failover',
    kind: 'press',
    label: 'Fail over',
    icon: 'outage',
    sentence: 'The primary fails, and its replica takes over.',
    getDisabledReason: (view) => `You can’t fail over, because ${findFailoverObstacle(view)}.`,
    command: (view) => (findFailoverObstacle(view) === undefined ? { do: 'failover' } : undefined),
  },
  ...[...listApps(MAX_APPS), WEB_APP, RELAY, WORKER].map(createStepAction),
];

/** The buttons that suit a run's settings. */
export function getDefaultActionIds(params: Params): readonly string[] {
  const { task, byHand, apps, publishing, inbox } = params;
  const hasRelay = publishing === 'outbox';
  if (byHand) {
    const stepped = task === 'upload' ? [WEB_APP, ...(hasRelay ? [RELAY] : []), WORKER] : listApps(apps);
    return [...stepped.map((address) => `step-${address}`), task === 'count' ? 'like' : 'kill-app'].slice(0, MAX_APPS);
  }
  if (allowsFailover(params)) return ['failover', 'like'];
  if (hasRestartPolicy(params)) return ['kill-app'];
  if (task === 'count') return ['kill-app', 'restart-app', 'like'];
  if (task !== 'upload') return ['kill-app', 'restart-app', ...(apps < MAX_APPS ? ['add-app'] : [])];
  if (!hasRelay) return ['kill-app', 'kill-worker', 'restart-app'];
  return inbox ? ['kill-relay', 'kill-worker', 'restart-app'] : ['kill-app', 'kill-relay', 'restart-app'];
}

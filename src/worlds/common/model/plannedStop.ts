import { DEFAULT_DOWN_MS, DEFAULT_GAP_MS } from '#engine/simulation/kernel/deploy.ts';
import type { PoolCommand } from '#engine/simulation/kernel/kernelCommand.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { DAY_MS, HOUR_MS } from '#engine/simulation/scenarios/commands.ts';
import { ms } from '#engine/simulation/scenarios/parameterBuilder.ts';
import type { CommandDescription, FieldDescription, StageAction } from '#engine/simulation/scenarios/types.ts';

export const gracePeriodParameter = ms(
  'Grace period',
  'How long a worker may keep running after it’s told to stop. After that, it’s killed. A common default is 30 s.',
  0,
  {
    sliderMax: HOUR_MS,
    max: DAY_MS,
    step: 100,
    words: { 0: 'no limit' },
    isZeroUnlimited: true,
    onlyRaised: true,
    hiddenCosts: { raised: 'Deploys and scale-ins can take longer.' },
  },
);

const optionalMs = (name: string, min: number, sentence: string): FieldDescription => ({
  name,
  kind: 'number',
  optional: true,
  min,
  max: DAY_MS,
  sentence,
});

/** Describes `terminate` and `deploy` for a world whose `pool` is of this kind. */
export const createPlannedStopCommands = (
  kind: string,
  label = 'Stop (SIGTERM)',
): readonly (CommandDescription & Pick<PoolCommand, 'do'>)[] => [
  {
    do: 'terminate',
    label,
    sentence: `The ${kind} is told to stop, as in a deploy or a scale-in.`,
    fields: [
      { name: 'target', kind: 'target', sentence: `An address such as ${kind}-2, or a role.` },
      optionalMs('forMs', 0.001, 'It is back this many milliseconds after the signal; without it, it stays stopped.'),
    ],
    on: [kind],
    end: { recovery: { do: 'restart' }, faultKind: 'terminated' },
  },
  {
    do: 'deploy',
    label: 'Deploy',
    sentence: `Stops each ${kind} in turn and restarts it with a new version.`,
    fields: [
      optionalMs('downMs', 0, `How long each ${kind} stays stopped, in milliseconds; ${DEFAULT_DOWN_MS} if absent.`),
      optionalMs(
        'gapMs',
        0,
        `The time from one's restart to the next one's signal, in milliseconds; ${DEFAULT_GAP_MS} if absent.`,
      ),
    ],
    end: { faultKind: 'deployStarted' },
  },
];

/** The Deploy button. It is disabled while a deploy has workers left to replace. */
export const deployAction = {
  id: 'deploy',
  kind: 'press',
  label: 'Deploy',
  icon: 'redrive',
  sentence: 'Stops each worker in turn and restarts it with a new version.',
  getDisabledReason: () => 'The previous deploy hasn’t finished yet.',
  command: (view: WorldView): PoolCommand | undefined =>
    view.addresses().some((address) => view.process(address)?.isOutdated) ? undefined : { do: 'deploy' },
} as const satisfies StageAction;

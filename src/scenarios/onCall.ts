import type { Scenario } from './types.ts';

const PREFIX = 'on-call-';

/** The round that is made of an outage. */
export const onCallPreset = (outage: string): string => `${PREFIX}${outage}`;

/** Whether a person has to save this run: they may act a few times, and can't rewind. */
export const isOnCall = ({ preset, compare }: Scenario): boolean =>
  preset?.startsWith(PREFIX) === true && compare === undefined;

/** They may act so many times. */
export const ACTIONS_MOST = 2;

/** A run that breaks a promise, to be saved by a person. It asks nothing, and offers what helps beside what doesn't. */
export function onCall(outage: Scenario, promise: string, actions: readonly string[]): Scenario {
  const { question: _question, answers: _answers, watch: _watch, expects: _expects, ...run } = outage;
  return {
    ...run,
    preset: onCallPreset(outage.preset!),
    title: `On call: ${outage.title.split(':', 1)[0]}`,
    actions,
    shownWhen: { promise, is: 'broken' },
  };
}

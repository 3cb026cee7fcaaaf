import type { Address, WorldTypes } from '../simulation/kernel/types.ts';
import { agree, type CaptionContext, getAddresses } from './captionContext.ts';
import { type CaptionRule, type CaptionSentence, createRuleBuilder, Priority } from './captionRule.ts';
import { formatGracePeriod, getStopPhrase } from './plannedStops.ts';

const rule = createRuleBuilder<WorldTypes>();

/** A rolling deploy repeats itself with each process, so only the first ones are captioned. */
const MAX_ROUTINE_STOPS = 2;

/** Caption rules for signals, exits, kills and deploys. `describeKill` adds what a kill interrupts. */
export const createPlannedStopRules = (
  describeKill?: (address: Address, run: CaptionContext) => CaptionSentence | undefined,
): readonly CaptionRule[] => [
  rule({
    id: 'deployStarted',
    on: ['deployStarted'],
    isPersistent: true,
    priority: () => Priority.High,
    format: ({ data }, run) => ({
      text: `A deploy of version ${data.version} begins.`,
      holds: () => run.last('deployFinished')?.data.version !== data.version,
      past: `A deploy of version ${data.version} began.`,
    }),
  }),
  rule({
    id: 'terminated',
    on: ['terminated'],
    isPersistent: true,
    maxCount: MAX_ROUTINE_STOPS,
    // A process that stops at once gets one caption, for its exit.
    priority: (entry, run) => (run.isFaultActive(entry) ? Priority.High : undefined),
    format(entry, run, batch) {
      const addresses = getAddresses(batch);
      const subject = run.subject(addresses);
      const phrase = getStopPhrase(run.world.parameters);
      const grace = formatGracePeriod(entry);
      const limit = grace === undefined ? '' : ` The grace period is ${grace}.`;
      return {
        text: `${subject} ${agree(addresses, 'is', 'are')} ${phrase}.${limit}`,
        holds: () => batch.every((signal) => run.isFaultActive(signal)),
        past: `${subject} ${agree(addresses, 'was', 'were')} ${phrase}.`,
      };
    },
  }),
  rule({
    id: 'exited',
    on: ['crashed'],
    isPersistent: true,
    maxCount: MAX_ROUTINE_STOPS,
    priority: ({ address, data }, run) => (data.stop === 'exited' && !run.isUp(address) ? Priority.Normal : undefined),
    format(_, run, batch) {
      const addresses = getAddresses(batch);
      return {
        text: `${run.subject(addresses)} ${agree(addresses, 'stops', 'stop')} after SIGTERM.`,
        holds: () => !addresses.some(run.isUp),
        past: `${run.subject(addresses)} stopped after SIGTERM.`,
      };
    },
  }),
  rule({
    id: 'killed',
    on: ['crashed'],
    isPersistent: true,
    // The world's caption of the restart says why an unhealthy process goes.
    priority: ({ data }) => (data.stop === 'killed' && !data.isUnhealthy ? Priority.Key : undefined),
    format(_, run, batch) {
      const addresses = getAddresses(batch);
      const subject = run.subject(addresses);
      const past = `${subject} ${agree(addresses, 'was', 'were')} killed at the end of the grace period.`;
      const holds = () => !addresses.some(run.isUp);
      // It can be back within the same instant.
      if (!holds()) return { text: past };
      const isPresent = addresses.length === 1 && run.view.process(addresses[0]!) !== undefined;
      const detail = isPresent ? describeKill?.(addresses[0]!, run) : undefined;
      return {
        text: `The grace period is over. ${subject} ${agree(addresses, 'is', 'are')} killed.${detail ? ` ${detail.text}` : ''}`,
        holds: () => holds() && (detail?.holds?.() ?? true),
        past,
      };
    },
  }),
  rule({
    id: 'deployFinished',
    on: ['deployFinished'],
    priority: () => Priority.Normal,
    format: ({ data }) => ({ text: `The deploy of version ${data.version} is finished.` }),
  }),
];

import { type CaptionRule, createRuleBuilder, Priority } from '#engine/narration/captionRule.ts';
import { createFaultRules } from '#engine/narration/faultCaptions.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { QUEUE } from '../model/protocol/messages.ts';
import type { WebApp } from '../model/types.ts';

/* The status line tells the lasting states. These are the moments that it leaves out. */

const rule = createRuleBuilder<WebApp>();

/** A server that was told to restart hasn't crashed. */
function skipRestarts(fault: CaptionRule): CaptionRule {
  if (fault.id !== 'crashed') return fault;
  return {
    ...fault,
    priority: (entry, run) => (run.view.process(entry.address)?.stop ? undefined : fault.priority(entry, run)),
  };
}

export const captionRules: readonly CaptionRule[] = [
  rule({
    id: 'serversRestarted',
    on: ['commanded'],
    priority: ({ data }) => (data.command.do === 'restartServers' ? Priority.High : undefined),
    format: () => ({ text: 'The app servers were told to restart, which drops their requests.' }),
  }),
  ...createFaultRules<WebApp>({ hasDisk: (address) => address === QUEUE }).map(skipRestarts),
  rule({
    id: 'serverTakenOut',
    on: ['serverTakenOut'],
    maxCount: 2,
    priority: () => Priority.Normal,
    format: ({ data }, run) => ({
      text: `${run.subject(data.server)} missed its pings, so the load balancer took it out of rotation.`,
    }),
  }),
  rule({
    id: 'breakerOpened',
    on: ['breakerOpened'],
    maxCount: 1,
    priority: ({ data }) => (data.isAgain ? undefined : Priority.Normal),
    format: ({ address }, run) => ({
      text: `${run.subject(address)} opens its circuit breaker, so purchases no longer wait for payments there.`,
      holds: () =>
        getProcesses(run.view, 'server').some((one) => one.address === address && one.data?.breaker.is === 'open'),
      past: `${run.subject(address)} opened its circuit breaker.`,
    }),
  }),
];

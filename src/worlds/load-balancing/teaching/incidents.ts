import type { Deck } from '#engine/curriculum/incident.ts';
import type { Distribution } from '../model/types.ts';

const remedies = {
  health: { fixId: 'health-checks', set: { healthCheckMs: 1_000 } },
  least: { fixId: 'least-outstanding', set: { dispatchPolicy: 'leastBusy' } },
  shed: { fixId: 'shed-load', set: { whenFull: 'refuse', openJobsLimit: 8 } },
} satisfies Deck<Distribution>['remedies'];

export const deck: Deck<Distribution, keyof typeof remedies> = {
  remedies,
  incidents: [
    {
      id: 'dead-worker',
      title: 'A worker’s machine died',
      setup: 'sandbox-uneven',
      fault: [{ at: 0, press: 'kill-worker' }],
      alert: { text: 'Clients are timing out', outcomeId: 'gaveUp', threshold: 2 },
      seeds: [1, 2, 3],
      options: {
        health: ['fixes', 'The dead worker missed its pings, so it got no more jobs.'],
        least: ['fixes', 'The dead worker never finishes a job, so it soon looked like the busiest, and got no more.'],
        shed: ['fails', 'The dead worker’s jobs filled the limit, so the rest were turned away too.'],
      },
    },
  ],
};

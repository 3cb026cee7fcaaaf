import { formatCounted } from '../../format/format.ts';
import type { Subject } from '../../narration/why.ts';
import type { WorldTypes } from '../../simulation/kernel/types.ts';
import { countedWere } from '../../simulation/scenarios/harm.ts';
import type { DeskAlarm } from './desk.ts';

/* The status lines that several worlds' desks share. */

export const RISING = { kind: 'rising' } as const;

export const aboutRun = (): Subject => ({ kind: 'run' });

export const lossAlarm = <W extends WorldTypes, Id extends string>(metricId: Id, noun = 'job'): DeskAlarm<W, Id> => ({
  metricId,
  when: RISING,
  describe: (count) => `${countedWere(count, noun)} just lost.`,
  findSubject: aboutRun,
});

export const duplicateAlarm = <W extends WorldTypes, Id extends string>(
  metricId: Id,
  noun = 'job',
): DeskAlarm<W, Id> => ({
  metricId,
  when: RISING,
  describe: (count) => `${countedWere(count, noun)} just done again.`,
  findSubject: aboutRun,
});

export const backlogAlarm = <W extends WorldTypes, Id extends string>(
  metricId: Id,
  threshold: number,
): DeskAlarm<W, Id> => ({
  metricId,
  when: { kind: 'atLeast', threshold },
  describe: (count) => `${formatCounted(count, 'job')} are waiting.`,
  findSubject: aboutRun,
});

export const noLeaderAlarm = <W extends WorldTypes>(): DeskAlarm<W, 'leadersNow'> => ({
  metricId: 'leadersNow',
  when: { kind: 'zero' },
  describe: () => 'There is no leader.',
  findSubject: () => ({ kind: 'noLeader' }),
});

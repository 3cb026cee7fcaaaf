import type { LeaderElectionFault, LeaderElectionHarmId } from './types.ts';

/* The parts that several failures' explanations share. They call a lease or a session a turn. */

export const TURNS = 'A leader gets only a short turn, and must keep asking the lock service to extend it.';

/** The last sentence, after one in which the lead passed on without the old leader's knowledge, or was given up. */
export function explainOutcome(harmId: LeaderElectionHarmId): string {
  if (harmId === 'staleWritesAccepted') return 'Two leaders then wrote to storage in the wrong order.';
  if (harmId === 'jobsDoneTwice') return 'Two leaders assigned the same job, so it was done twice.';
  if (harmId === 'leaderlessMs') return 'For a time, nobody assigned jobs.';
  return harmId === 'failovers' ? 'So the lead had to be given out again.' : 'So there were two leaders.';
}

/** What a fault made of a coordinator, as an adjective. */
export function formatState({ command }: LeaderElectionFault): string {
  if (command.do === 'pause') return 'frozen';
  if (command.do === 'stop') return 'stopped';
  return command.do === 'crash' ? 'dead' : 'cut-off';
}

import type { LogEntryStatus, LogRow } from '../../../worlds/replicated-queue/logGrid.ts';

/** What stands at a place of a row, in sentences. `name`: what people call the server. */
export function placeInWords(row: LogRow, index: number, name: string): string {
  const cell = row.cells.find((one) => one.index === index);
  const struck = row.struck.find((one) => one.index === index);
  const gone =
    struck === undefined
      ? ''
      : ` Crossed out: ${struck.words}${struck.term === undefined ? '' : `, of term ${struck.term}`}.`;
  if (cell !== undefined) {
    const disk = cell.isOnDisk ? '' : ' It is not on disk yet.';
    return `${name}, entry ${index}: ${cell.words}, of term ${cell.term}. ${STANDINGS[cell.standing]}${disk}${gone}`;
  }
  if (row.snapshot !== undefined && index <= row.snapshot.lastIndex) {
    return `${name}: its snapshot replaces all entries up to ${row.snapshot.lastIndex}.`;
  }
  return `${name} has no entry ${index}.${gone}`;
}

const STANDINGS: { readonly [standing in LogEntryStatus]: string } = {
  applied: 'The server knows that it is committed, and has applied it.',
  committed: 'The server knows that it is committed, but has not applied it yet.',
  uncommitted: 'The server does not know whether it is committed.',
  kept: 'The server is down. This entry is on its disk. After a restart, it has to learn again what is committed.',
};

/** What a server does, in a word. */
export function roleInWords({ status, role }: LogRow): string {
  if (status === 'crashed') return 'down';
  if (status === 'paused') return 'paused';
  return ROLES[role] ?? role;
}

const ROLES: { readonly [state: string]: string } = { preCandidate: 'asking', off: 'not started yet' };

/** What the leader believes of a follower. */
export function marksInWords({ marks }: LogRow): string | undefined {
  if (marks === undefined) return undefined;
  const has =
    marks.matchIndex === 0
      ? 'does not know yet which entries it has'
      : `knows that it has all entries up to ${marks.matchIndex}`;
  if (marks.mode === 'sendingSnapshot') return `The leader ${has}, and sends it a snapshot.`;
  const looks = marks.mode === 'probing' ? ' It is still looking for the point where both logs agree.' : '';
  return `The leader ${has}, and sends entry ${marks.nextIndex} next.${looks}`;
}

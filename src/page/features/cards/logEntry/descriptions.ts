import type { LogEntryStatus, LogRow } from '#worlds/raft/picture/logGrid.ts';

/** Describes one cell of a server's row. `name` is the server's display name. */
export function describeLogCell(row: LogRow, index: number, name: string): string {
  const cell = row.cells.find((entry) => entry.index === index);
  const struck = row.struck.find((entry) => entry.index === index);
  const discardNote =
    struck === undefined
      ? ''
      : ` Crossed out: ${struck.words}${struck.term === undefined ? '' : `, of term ${struck.term}`}.`;
  if (cell !== undefined) {
    const disk = cell.isOnDisk ? '' : ' It is not on disk yet.';
    return `${name}, entry ${index}: ${cell.words}, of term ${cell.term}. ${STATUS_DESCRIPTIONS[cell.status]}${disk}${discardNote}`;
  }
  if (row.snapshot !== undefined && index <= row.snapshot.lastIndex) {
    return `${name}: its snapshot replaces all entries up to ${row.snapshot.lastIndex}.`;
  }
  return `${name} has no entry ${index}.${discardNote}`;
}

const STATUS_DESCRIPTIONS: { readonly [status in LogEntryStatus]: string } = {
  applied: 'The server knows that it is committed, and has applied it.',
  committed: 'The server knows that it is committed, but has not applied it yet.',
  uncommitted: 'The server does not know whether it is committed.',
  kept: 'The server has crashed, but this entry is on its disk. After a restart, the server has to find out again which entries are committed.',
};

/** A server's role or status, as a short label. */
export function formatServerRole({ status, role }: LogRow): string {
  if (status === 'crashed') return 'crashed';
  if (status === 'paused') return 'frozen';
  return ROLE_LABELS[role] ?? role;
}

const ROLE_LABELS: { readonly [state: string]: string } = { preCandidate: 'asking', off: 'not started yet' };

/** Describes the leader's replication progress for a follower. */
export function describeReplicationProgress({ marks }: LogRow): string | undefined {
  if (marks === undefined) return undefined;
  const has =
    marks.matchIndex === 0
      ? 'does not know yet which entries it has'
      : `knows that it has all entries up to ${marks.matchIndex}`;
  if (marks.mode === 'sendingSnapshot') return `The leader ${has}, and sends it a snapshot.`;
  const probingNote = marks.mode === 'probing' ? ' It is still looking for the point where both logs agree.' : '';
  return `The leader ${has}, and sends entry ${marks.nextIndex} next.${probingNote}`;
}

import type { LegendEntry, MessageAppearance } from '#engine/scene/scene.ts';
import { sendsEmails } from '../model/parameters.ts';
import { PROGRAMS, selectProgram } from '../model/protocol/programs.ts';
import { getApps } from '../model/queries.ts';
import type { Context } from './context.ts';

const INK = 'var(--text-muted)';

const toMessageEntry = (label: string, rank: number, appearance: MessageAppearance): LegendEntry => ({
  label,
  rank,
  symbol: { kind: 'message', appearance },
});

const LINE_MARKERS: readonly LegendEntry[] = [
  { label: 'current line', symbol: { kind: 'path', d: 'M-3 -4L4 0L-3 4ZM-1 -2V2L1 0Z', colour: INK }, rank: 0 },
  { label: 'has run', symbol: { kind: 'path', d: 'M-5 0L-1.5 3.5L5 -4', colour: INK }, rank: 0.5 },
];
const REQUEST = toMessageEntry('request', 1, { form: 'dot' });
const WRITE = toMessageEntry('write', 1.2, { form: 'diamond' });
const COMMIT = toMessageEntry('commit', 1.4, { form: 'ballot' });
const EMAIL = toMessageEntry('email', 1.6, { form: 'envelope' });
const REPLY = toMessageEntry('reply', 2, { form: 'dot', isHollow: true });
const ERROR = toMessageEntry('error', 4, { form: 'ballot', isHollow: true, isRefused: true });

/** An error is named only when it happens, because its entry could answer a bet. */
export function getLegend({ view }: Context): readonly LegendEntry[] {
  const lines = getApps(view).flatMap(({ address }) => PROGRAMS[selectProgram(address, view.parameters)].lines);
  const hasCommit = lines.some(({ name }) => name === 'commit');
  const hasError = view.inFlight().some(({ message }) => message.kind === 'error');
  return [
    ...LINE_MARKERS,
    REQUEST,
    WRITE,
    REPLY,
    ...(hasCommit ? [COMMIT] : []),
    ...(sendsEmails(view.parameters) ? [EMAIL] : []),
    ...(hasError ? [ERROR] : []),
  ];
}

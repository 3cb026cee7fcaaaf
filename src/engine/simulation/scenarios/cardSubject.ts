/** What a card shows. It holds only ids, so that a link or a live room can carry it. */
export type CardSubject =
  | { readonly kind: 'job'; readonly id: number }
  /** The id is that of the message's `messageSent` entry. */
  | { readonly kind: 'message'; readonly id: number }
  /** The id is that of the `electionStarted` entry. The card tells the election up to `shownEvent`, if that is after the playhead. */
  | { readonly kind: 'election'; readonly id: number; readonly shownEvent?: number }
  | { readonly kind: 'logEntry'; readonly index: number; readonly term: number }
  | { readonly kind: 'process'; readonly address: string }
  | { readonly kind: 'step' };

/** The value of a link's `card` key. */
export function formatCardSubject(subject: CardSubject): string {
  if (subject.kind === 'step') return 'step';
  if (subject.kind === 'process') return `process-${subject.address}`;
  if (subject.kind === 'logEntry') return `entry-${subject.index}-${subject.term}`;
  if (subject.kind === 'election' && subject.shownEvent) return `election-${subject.id}-${subject.shownEvent}`;
  return `${subject.kind}-${subject.id}`;
}

export function parseCardSubject(text: string): CardSubject | undefined {
  if (text === 'step') return { kind: 'step' };
  const [, address] = /^process-([a-z][a-z0-9-]{0,40})$/.exec(text) ?? [];
  if (address !== undefined) return { kind: 'process', address };
  const [, kind, first, second] = /^([a-z]+)-(\d{1,10})(?:-(\d{1,10}))?$/.exec(text) ?? [];
  if (kind === 'entry' && second !== undefined) return { kind: 'logEntry', index: Number(first), term: Number(second) };
  if (kind === 'election' && second !== undefined) return { kind, id: Number(first), shownEvent: Number(second) };
  const hasOneId = kind === 'job' || kind === 'message' || kind === 'election';
  if (hasOneId && second === undefined) return { kind, id: Number(first) };
  return undefined;
}

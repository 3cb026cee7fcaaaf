/** A replay's title and hint. `#` stands for the one count or duration that they may contain. */
export type ReplayText = { readonly title: string; readonly watch: string };

export const REPLAY_TEXTS = {
  cutOffLeader: {
    title: 'The leader is cut off',
    watch: 'Watch when coordinator 1 steps down, and when coordinator 2 takes over.',
  },
  backlog: {
    title: 'A backlog, in batches of #',
    watch: '# records arrive while the consumers are stopped. Watch the committed offsets once they are back.',
  },
  joinDuringBacklog: {
    title: 'A consumer joins during a backlog',
    watch: 'Watch the heartbeats of consumer 1 after its first batch.',
  },
  slowRecord: { title: 'One slow record', watch: 'Watch the consumer that gets the record.' },
  slowRecordInBatch: {
    title: 'One slow record in a batch of #',
    watch: 'Each consumer’s first batch begins with your longest record. Watch its commit.',
  },
  crashAfterCommit: {
    title: 'A crash just after an auto-commit',
    watch: 'Watch the record that the consumer holds when it crashes.',
  },
  deploy: { title: 'A deploy during your longest job', watch: 'Watch worker 1 and its grace period.' },
  longInvocation: {
    title: 'An invocation of #',
    watch: 'Job 1 stands for a whole batch. Watch how many times it is delivered.',
  },
  poison: { title: 'One poison message', watch: 'Watch how many times job 1 is delivered.' },
  poisonInBatch: { title: 'A poison message in a batch', watch: 'Watch the jobs before job #, the poison message.' },
} as const satisfies Record<string, ReplayText>;

export type ReplayKind = keyof typeof REPLAY_TEXTS;

/** May follow any hint. */
export const RANGE_ASSIGNOR_NOTE =
  ' The replay uses the range assignor, because our cooperative one follows the Java client.';

export const fillIn = (template: string, quantity: string): string => template.replace('#', quantity);

/** "1,500", "1.25 s", "2 min 5 s". */
const QUANTITY = /^\d[\d,.]{0,8}( (µs|ms|s|min|h|days?)( \d\d? (s|min))?)?$/;

function matches(template: string, text: string): boolean {
  const [before = '', after] = template.split('#');
  if (after === undefined) return text === template;
  const quantity = text.slice(before.length, text.length - after.length);
  return QUANTITY.test(quantity) && text === before + quantity + after;
}

/** The replay that has these words, if any. A link can claim any origin, so only the text itself can tell. */
export const findReplayKind = (title: string, watch = ''): ReplayKind | undefined =>
  (Object.keys(REPLAY_TEXTS) as ReplayKind[]).find((kind) => {
    const text: ReplayText = REPLAY_TEXTS[kind];
    return (
      matches(text.title, title) && [text.watch, text.watch + RANGE_ASSIGNOR_NOTE].some((own) => matches(own, watch))
    );
  });

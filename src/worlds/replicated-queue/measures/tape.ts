import { parseAddress } from '../../../kernel/addresses.ts';
import type { Address } from '../../../kernel/types.ts';
import type { Band, Measure } from '../../../measures/measure.ts';
import { addMoment, EMPTY_TAPE, type MomentKind, type Spell, type Tape } from '../../../measures/tape.ts';
import type { RaftEntryKind, RaftTraceEntry, RaftView, ReplicatedQueue } from '../types.ts';
import { mayEndReign, REIGN_KINDS, reignOf } from './reign.ts';

const MOMENTS: { readonly [Kind in RaftEntryKind]?: MomentKind } = {
  electionStarted: 'election',
  leaderElected: 'leader',
  steppedDown: 'stepDown',
  messageDropped: 'drop',
  crashed: 'fault',
  paused: 'fault',
  partitioned: 'fault',
  healed: 'fault',
};

/** What the timeline shows: the terms and leaders over time, and the marked moments. */
export const termTape: Measure<Tape, ReplicatedQueue> = {
  id: 'termTape',
  hears: [...REIGN_KINDS, 'messageDropped', 'committed'],
  start: EMPTY_TAPE,
  step,
  figures: () => [],
  bands: ({ spells }) => {
    const all = spells.toArray();
    return all.map(({ fromMicros, leader, term, because }, k): Band => {
      const when = { fromMicros, toMicros: all[k + 1]?.fromMicros, because };
      if (leader === undefined)
        return { ...when, kind: 'nobody', words: 'nobody leads', short: ['nobody leads', 'nobody'] };
      const name = `S${parseAddress(leader).number}`;
      const short = [`term ${term} · ${name} leads`, `T${term} · ${name}`, `T${term}`];
      return { ...when, kind: 'leader', words: `${leader} leads term ${term}`, short, term };
    });
  },
};

function step(before: Tape, entry: RaftTraceEntry, view: RaftView): Tape {
  const tape = withMoment(before, entry);
  const last = tape.spells.last;
  if (!mayEndReign(entry, last?.leader !== undefined)) return tape;
  const { leader, term } = reignOf(view);
  if (last !== undefined && last.leader === leader && last.term === term) return tape;
  const because = leader === undefined ? endOf(last?.leader, entry) : BEGINNINGS[entry.kind];
  const spell: Spell = { fromMicros: entry.atMicros, leader, term, because };
  // Leave out a period that lasted no time at all.
  const isAtOnce = last?.fromMicros === entry.atMicros;
  return { ...tape, spells: isAtOnce ? tape.spells.setLast(spell) : tape.spells.append(spell) };
}

const BEGINNINGS: { readonly [Kind in RaftEntryKind]?: string } = {
  leaderElected: 'a majority voted for it',
  healed: 'it reaches a majority again',
  linkMended: 'it reaches a majority again',
  restarted: 'it reaches a majority again',
  resumed: 'it reaches a majority again',
};

/** Why a majority can no longer follow this leader. */
function endOf(leader: Address | undefined, { kind, address }: RaftTraceEntry): string | undefined {
  if (leader === undefined) return 'nobody has been elected yet';
  switch (kind) {
    case 'crashed':
    case 'paused': {
      const what = `${address} ${kind === 'paused' ? 'is paused' : 'crashed'}`;
      return address === leader ? what : `${what}, and ${leader} reaches no majority`;
    }
    case 'partitioned':
    case 'linkCut':
      return `${leader} is cut off from the majority`;
    case 'steppedDown':
      return `${leader} stepped down`;
    case 'electionStarted':
    case 'voteGranted':
    case 'messageDelivered':
      return 'a newer term has begun, and its election is not decided yet';
    default:
      return undefined;
  }
}

function withMoment(tape: Tape, { kind, atMicros, data }: RaftTraceEntry): Tape {
  if (kind === 'committed') {
    // Every server learns of a commit. Only the first report is marked.
    const { to } = data;
    if (to <= tape.commitIndex) return tape;
    return addMoment({ ...tape, commitIndex: to }, { atMicros, kind: 'commit' });
  }
  const moment = MOMENTS[kind];
  return moment === undefined ? tape : addMoment(tape, { atMicros, kind: moment });
}

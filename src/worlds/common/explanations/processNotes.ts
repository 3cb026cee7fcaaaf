import { capitalize } from '#common/utils/text.ts';
import { describeTimer, type KindNotes, type Knowledge, type NoteContext } from '#engine/narration/processNotes.ts';
import type { ProducerData, ProducerDisk } from '../model/producer.ts';
import type { ResultStoreData } from '../model/resultStore.ts';

export const producerNotes: KindNotes<ProducerData, ProducerDisk> = {
  getPurpose: ({ jobNoun }) =>
    `This is where new ${jobNoun}s come from. It sends each one and waits for a confirmation.`,
  readMemory: ({ made, madeByHand, submitted, pending, givenUp }) => ({
    facts: { Created: made + madeByHand, Confirmed: submitted, Unconfirmed: pending.length, 'Given up': givenUp },
  }),
  readDisk: ({ made, madeByHand }) => ({ facts: { Created: made + madeByHand } }),
  describeNow({ pending }, context) {
    const { jobNoun } = context;
    const [oldest] = pending;
    const others = pending.length > 1 ? ` and ${pending.length - 1} more` : '';
    return [
      oldest && `It’s waiting for the confirmation of ${jobNoun} ${oldest.item.id}${others}.`,
      oldest && oldest.tries > 1 && `This is attempt ${oldest.tries} to send ${jobNoun} ${oldest.item.id}.`,
      describeTimer(context, 'arrival', (when) => `Its next ${jobNoun} is due ${when}.`) ??
        `It isn’t creating ${jobNoun}s on its own.`,
    ];
  },
};

function readResults(
  { ledger, effects, recognised, recent }: ResultStoreData,
  { jobNoun, getName }: NoteContext,
): Knowledge {
  const latest = recent.at(-1);
  return {
    facts: {
      [`${capitalize(jobNoun)}s saved`]: ledger.size,
      'Duplicates saved': effects - ledger.size,
      'Duplicates ignored': recognised,
      Latest: latest && `${jobNoun} ${latest.itemId} from ${getName(latest.by)}`,
    },
  };
}

export const resultStoreNotes: KindNotes<ResultStoreData, ResultStoreData> = {
  getPurpose: ({ jobNoun }) => `This is where finished ${jobNoun}s end up.`,
  readMemory: readResults,
  readDisk: readResults,
  describeNow: (_, { jobNoun }) => [`It’s waiting for the next finished ${jobNoun}.`],
};

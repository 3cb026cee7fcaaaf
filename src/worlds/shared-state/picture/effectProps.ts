import { formatCounted } from '#common/format/format.ts';
import type { EmailAppearance, MailboxProps } from '#engine/scene/shapes/mailbox.ts';
import type { ResultStackProps } from '#engine/scene/shapes/resultStack.ts';
import type { Label } from '#engine/scene/shapes/rowParts.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { RESULT_STORE } from '../../common/model/addresses.ts';
import { EMPTY_RESULT_STORE } from '../../common/model/resultStore.ts';
import { type Context, getAppHue, getAppName, getTotals } from './context.ts';

/* The result store, where each repeat of an effect is drawn as a thing of its own. */

const MAX_EFFECTS = 6;

function getLatestEffects({ view }: Context) {
  const { ledger, latestIds } = getDataOrDisk(getProcess(view, RESULT_STORE)) ?? EMPTY_RESULT_STORE;
  const effects = latestIds.slice(-MAX_EFFECTS).flatMap((id) => {
    const { by, times } = ledger.get(id)!;
    return Array.from({ length: Math.min(times, MAX_EFFECTS) }, (_, i) => ({ id, by, isRepeat: i > 0 }));
  });
  return effects.slice(-MAX_EFFECTS);
}

function countEffects(noun: string, context: Context): Label {
  const { jobsDone, duplicates } = getTotals(context).counts;
  const count = jobsDone + duplicates;
  return { texts: [formatCounted(count, noun), `${count}`], tone: duplicates > 0 ? 'duplicate' : 'soft' };
}

export function getMailboxProps(context: Context): MailboxProps {
  const emails = getLatestEffects(context).map(({ by, isRepeat }): EmailAppearance => {
    const sender = getAppName(by);
    const hue = getAppHue(by);
    if (isRepeat) return { texts: [`from ${sender} again`, `${sender} again`, 'again'], hue, tone: 'duplicate' };
    return { texts: [`from ${sender}`, sender], hue };
  });
  return {
    title: 'mailbox',
    summary: countEffects('email', context),
    emails,
    latestJobId: getLatestEffects(context).at(-1)?.id,
  };
}

export const getCollageProps = (context: Context): ResultStackProps => ({
  title: 'album',
  summary: countEffects('collage', context),
  latestJobId: getLatestEffects(context).at(-1)?.id,
  results: getLatestEffects(context).map(({ id, isRepeat }) => ({ id, frame: isRepeat ? 'duplicate' : undefined })),
});

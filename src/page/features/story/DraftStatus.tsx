import type { StoreApi } from 'zustand/vanilla';
import { formatMs } from '#common/format/duration.ts';
import { withoutStory } from '#engine/simulation/scenarios/authorsText.ts';
import { describeEventLimit, type EventLimit, getShorterMs } from '#engine/simulation/scenarios/eventLimit.ts';
import { endingAt } from '#engine/simulation/scenarios/scenario.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { createAddress } from '../../state/links.ts';
import { writeStoryLink } from '../../state/storyLink.ts';
import { DraftProgress } from '../session/analysis/DraftProgress.tsx';
import type { StoryDraft } from '../session/analysis/useStory.ts';
import type { OpenedStory } from './openedStory.ts';
import styles from './Story.module.css';

type WaitingProps = { readonly progress: StoreApi<number> };
type Props = { readonly opened: OpenedStory; readonly draft: StoryDraft; readonly linkProps: object };

/** Stands in for a reader's summary: how far the draft is, or why there won't be one. */
export function DraftStatus({ draft: { progress, limit }, ...props }: Props) {
  if (limit) return <LimitNotice limit={limit} {...props} />;
  if (progress) return <Waiting progress={progress} />;
  return (
    <p className={styles.small}>
      We couldn’t work out this run’s story. Press “Try it yourself” to open it in the playground.
    </p>
  );
}

export function Waiting({ progress }: WaitingProps) {
  return (
    <p className={styles.small}>
      Finding out what happened in this run …
      <DraftProgress progress={progress} />
    </p>
  );
}

/** Stands in for a whole story, while its steps' moments are being found. */
export function WaitingPage({ progress }: WaitingProps) {
  return (
    <div className={styles.waiting}>
      <Waiting progress={progress} />
    </div>
  );
}

/** An author's words are about the whole run, so the shorter story doesn't have them. */
function LimitNotice({ opened, limit, linkProps }: Omit<Props, 'draft'> & { readonly limit: EventLimit }) {
  const viewMs = getShorterMs(limit.atMicros);
  const scenario = endingAt(withoutStory(opened.scenario, getLoadedPreset(opened.scenario.preset)), viewMs);
  const href = writeStoryLink(
    { scenario, isPlayground: true },
    { ...opened.view, viewMs, tried: undefined },
    createAddress,
  );
  return (
    <p>
      {describeEventLimit(limit, () => 'We can only work out a story that ends before then.')}{' '}
      <a href={href} {...linkProps}>{`Read the story of the first ${formatMs(viewMs)}`}</a>
    </p>
  );
}

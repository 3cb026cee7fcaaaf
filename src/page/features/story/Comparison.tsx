import type { ComponentProps } from 'react';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { plainText } from '#engine/narration/wording.ts';
import type { Story } from '#runs/stories/story.ts';
import { describePeriod } from '#runs/stories/table/tableText.ts';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { to } from '../../state/route.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import type { StoryDraft } from '../session/analysis/useStory.ts';
import { FixTableView, TableStatus } from './FixTableView.tsx';
import type { OpenedStory } from './openedStory.ts';
import styles from './Story.module.css';
import { createVariantLink } from './variantLink.ts';

type Props = Pick<StoryDraft, 'table' | 'tableProgress'> & {
  readonly opened: OpenedStory;
  readonly story: Story;
  readonly linkProps: Pick<ComponentProps<'a'>, 'target' | 'rel'>;
};

/** A story's last screen, which is always computed. */
export function Comparison({ opened: { request, view }, story, table, tableProgress, linkProps }: Props) {
  const { failure, failedAttempt } = story;
  return (
    <>
      <h2 className={styles.headline}>What would have changed it?</h2>
      {table === undefined && <TableStatus tableProgress={tableProgress} />}
      {table && (
        <>
          <p className={styles.small}>{keepNumbersAttached(`${describePeriod(table)} Press a row to watch it.`)}</p>
          <FixTableView
            table={table}
            renderLabel={({ run }, label) => {
              const href = createVariantLink(request.scenario, view, run);
              if (href === undefined) return label;
              return (
                <a href={href} onClick={autoplayRequest.ask} data-watch="" {...linkProps}>
                  {label}
                </a>
              );
            }}
          />
        </>
      )}
      {failedAttempt && <p>{keepNumbersAttached(failedAttempt)}</p>}
      <p>
        <a href={failure?.pageId ? getPageAddress(failure.pageId) : to.failures(request.scenario.world)} {...linkProps}>
          {failure?.pageId ? `Troubleshoot: ${failure.name}` : 'Troubleshoot'}
        </a>
      </p>
      <Actions actions={story.actions} />
    </>
  );
}

function Actions({ actions }: Pick<Story, 'actions'>) {
  if (actions.length === 0) return null;
  return (
    <details className={styles.actions}>
      <summary>{`Everything that was done (${actions.length})`}</summary>
      <ul>
        {actions.map((action, index) => (
          <li key={index}>{keepNumbersAttached(plainText(action))}</li>
        ))}
      </ul>
    </details>
  );
}

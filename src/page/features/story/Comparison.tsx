import type { ComponentProps } from 'react';
import { formatMoment } from '#common/format/clock.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { plainText } from '#engine/narration/wording.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { withoutStory } from '#engine/simulation/scenarios/authorsText.ts';
import { findReplacedSettings } from '#runs/playback/editableScenario.ts';
import type { FixTrial, Story } from '#runs/stories/story.ts';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { createLink, isTooLongForLink } from '../../state/links.ts';
import { to } from '../../state/route.ts';
import { LinkButton } from '../../ui/index.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import { Bars } from './Bars.tsx';
import type { OpenedStory } from './openedStory.ts';
import styles from './Story.module.css';

type LinkProps = Pick<ComponentProps<'a'>, 'target' | 'rel'>;

type Props = { readonly opened: OpenedStory; readonly story: Story; readonly linkProps: LinkProps };

/** A story's last screen, which is always computed. */
export function Comparison({ opened: { request, view }, story, linkProps }: Props) {
  const { failure, failedAttempt } = story;
  return (
    <>
      <h2 className={styles.headline}>{story.comparison.title}</h2>
      <p className={styles.small}>
        {keepNumbersAttached(`Each bar is a replay of the same ${formatMoment(request.endMicros)}.`)}
      </p>
      <Bars
        story={story}
        renderActions={(trial, labelId) => <FixLinks {...{ request, view, trial, labelId, linkProps }} />}
      />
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

type FixLinksProps = Pick<OpenedStory, 'request' | 'view'> & {
  readonly trial: FixTrial;
  readonly labelId: string;
  readonly linkProps: LinkProps;
};

function FixLinks({ request: { scenario }, view: { panel, theme }, trial, labelId, linkProps }: FixLinksProps) {
  const tried = {
    atMs: microsToMs(trial.atMicros),
    keptUntilMs: trial.script.at(-1)!.atMs,
    replaced: findReplacedSettings(scenario.script, trial.script, trial.atMicros),
  };
  const link =
    !isTooLongForLink(scenario) &&
    createLink(withoutStory({ ...scenario, script: trial.script }, getLoadedPreset(scenario.preset)), {
      panel,
      theme,
      tried,
      viewMs: microsToMs(trial.watchMicros),
    });
  if (!link) return null;
  return (
    <LinkButton href={link} aria-describedby={labelId} onClick={autoplayRequest.ask} {...linkProps}>
      Try it
    </LinkButton>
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

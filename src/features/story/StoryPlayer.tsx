import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { getPageAddress } from '../../failures/pageId.ts';
import { formatMoment } from '../../format/clock.ts';
import { plainText } from '../../narration/wording.ts';
import { microsToMs } from '../../simulation/kernel/time.ts';
import type { LinkView } from '../../simulation/scenarios/linkFormat.ts';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { createLink } from '../../state/links.ts';
import { parseRoute, to } from '../../state/route.ts';
import { type FixTrial, isGoodNews, type Story } from '../../stories/story.ts';
import type { StoryRequest } from '../../stories/storyRequest.ts';
import { Button, type HelpSection, LinkButton, useHelpSection } from '../../ui/index.ts';
import { createScreenHistory, readScreenState } from '../screens/screenHistory.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import { useDoubleTapGuard } from '../screens/useDoubleTapGuard.ts';
import { useScreenKeys } from '../screens/useScreenKeys.ts';
import type { StoryDraft } from '../session/analysis/useStory.ts';
import { useTroubleshootPage } from '../session/analysis/useTroubleshootPage.ts';
import { Bars } from './Bars.tsx';
import { getSubjectAt, listStepMoments, StepList } from './StepList.tsx';
import styles from './Story.module.css';
import { StoryFrame } from './StoryFrame.tsx';
import { StoryText } from './StoryText.tsx';

type Props = StoryDraft & {
  readonly request: StoryRequest;
  /** The link's view, for the playground. */
  readonly view: LinkView;
  /** An embed has no menu, leaves the history of its page alone, and opens links in a new tab. */
  readonly isEmbedded: boolean;
  readonly siteMenu: ReactNode;
};

const HELP: HelpSection = {
  title: 'Story',
  rows: [
    { keys: ['→', 'Page Down'], description: 'Go to the next screen' },
    { keys: ['←', 'Page Up'], description: 'Go back one screen' },
  ],
};

const STATE_KEY = 'story';
const NEW_TAB = { target: '_blank', rel: 'noopener' };

function readIndex(): number {
  const index = readScreenState(STATE_KEY)?.index;
  return Number.isInteger(index) ? Math.max(0, Number(index)) : 0;
}

/** The number of the screen, which Back and a reload restore. */
function useScreenIndex(hasHistory: boolean) {
  const [store] = useState(() => createStore(() => ({ index: hasHistory ? readIndex() : 0, isRestored: true })));
  useLayoutEffect(() => {
    if (!hasHistory) return;
    const screens = createScreenHistory({
      key: STATE_KEY,
      isPageOpen: () => parseRoute(location.hash).page === 'story',
      onRestore: () => store.setState({ index: readIndex(), isRestored: true }),
    });
    const unsubscribe = store.subscribe(({ index, isRestored }, before) => {
      if (!isRestored) screens.record(index < before.index, () => ({ state: { index } }));
    });
    return () => {
      unsubscribe();
      screens.stop();
    };
  }, [store, hasHistory]);
  const goTo = (index: number) => store.setState({ index, isRestored: false });
  return { savedIndex: useStore(store).index, goTo, guardClick: useDoubleTapGuard(store.subscribe) };
}

/** The summary, then a screen for each moment of the steps, then the comparison. */
export function StoryPlayer({ request, story, hasFailed, view, isEmbedded, siteMenu }: Props) {
  const { scenario, endMicros } = request;
  const { savedIndex, goTo, guardClick } = useScreenIndex(!isEmbedded);
  const moments = listStepMoments(story?.steps ?? []);
  const lastIndex = story ? moments.length + 1 : 0;
  const index = Math.min(savedIndex, lastIndex);
  const stepMicros = moments[index - 1];
  const screen = index === 0 ? 'summary' : stepMicros === undefined ? 'comparison' : 'steps';
  const next = index < lastIndex ? () => goTo(index + 1) : undefined;
  const back = index > 0 ? () => goTo(index - 1) : undefined;
  const linkProps = isEmbedded ? NEW_TAB : {};

  useHelpSection(HELP);
  useScreenKeys({ next, back });
  useEffect(() => {
    if (story) document.title = `${story.headline} · Lockstep`;
  });

  const still =
    stepMicros === undefined
      ? (story?.still ?? { atMicros: endMicros, subject: '' })
      : { atMicros: stepMicros, subject: getSubjectAt(story!.steps, stepMicros) };
  const title = (
    <>
      {!isEmbedded && siteMenu}
      <h1>{scenario.title.replace(/^Playground: /, '')}</h1>
    </>
  );
  const controls = (
    <>
      {back && (
        <Button kind="plain" className={styles.back} onClick={back}>
          Back
        </Button>
      )}
      {screen !== 'comparison' && !hasFailed && (
        <Button kind="primary" disabled={story === undefined} onClick={next}>
          {screen === 'summary' ? 'Watch it' : 'Next'}
        </Button>
      )}
      {screen !== 'steps' && (
        <LinkButton
          kind={screen === 'comparison' || hasFailed ? 'primary' : 'quiet'}
          href={createLink(scenario, view)!}
          {...linkProps}
        >
          Take over
        </LinkButton>
      )}
    </>
  );
  return (
    <StoryFrame
      {...{ request, screen, still, title, controls }}
      hiddenParts={story?.hiddenParts}
      progress={{ value: index, max: Math.max(1, lastIndex) }}
      onClickCapture={guardClick}
    >
      <div aria-live="polite">
        {story === undefined && (
          <p className={styles.small}>
            {hasFailed
              ? 'We couldn’t work out this run’s story, perhaps because the run is too long. Press “Take over” to open it in the playground.'
              : 'Finding out what happened in this run …'}
          </p>
        )}
        {story && screen === 'summary' && <Summary story={story} />}
        {story && stepMicros !== undefined && (
          <>
            <p className={styles.reminder} aria-hidden="true">
              {keepNumbersAttached(story.headline)}
            </p>
            <StepList {...story} atMicros={stepMicros} />
          </>
        )}
        {story && screen === 'comparison' && (
          <>
            <h2 className={styles.headline}>{story.comparison.title}</h2>
            <p className={styles.small}>
              {keepNumbersAttached(`Each bar is a replay of the same ${formatMoment(endMicros)}.`)}
            </p>
            <Bars
              story={story}
              renderActions={(trial, labelId) => (
                <FixLinks {...{ request, view, trial, labelId, linkProps }} example={story.example!} />
              )}
            />
            <Actions actions={story.actions} />
          </>
        )}
      </div>
    </StoryFrame>
  );
}

function Summary({ story }: { readonly story: Story }) {
  const { headline, emphasis, detail, fix, meaning, system } = story;
  const start = headline.lastIndexOf(emphasis);
  return (
    <>
      <h2 className={styles.headline}>
        <StoryText text={start < 0 ? headline : headline.slice(0, start)} />
        {start >= 0 && (
          <>
            <em className={isGoodNews(story) ? styles.good : styles.bad}>
              <StoryText text={emphasis} />
            </em>
            <StoryText text={headline.slice(start + emphasis.length)} />
          </>
        )}
      </h2>
      {meaning && <p className={styles.small}>{meaning}</p>}
      {[detail, fix].map(
        (text, index) =>
          text && (
            <p key={text}>
              <StoryText text={text} earlier={[headline, detail].slice(0, index + 1).join(' ')} />
            </p>
          ),
      )}
      <p className={styles.small}>
        <StoryText text={`A simulation. ${system}`} />
      </p>
    </>
  );
}

type FixLinksProps = Pick<Props, 'request' | 'view'> & {
  readonly example: NonNullable<Story['example']>;
  readonly trial: FixTrial;
  readonly labelId: string;
  readonly linkProps: Partial<typeof NEW_TAB>;
};

function FixLinks({
  request: { scenario },
  example,
  view: { panel, theme },
  trial,
  labelId,
  linkProps,
}: FixLinksProps) {
  const page = useTroubleshootPage(scenario, example.about, example.knownMicros, trial.fixIds);
  const tried = { atMs: microsToMs(trial.atMicros), keptUntilMs: trial.script.at(-1)!.atMs };
  const link = createLink(
    { ...scenario, script: trial.script },
    { panel, theme, tried, viewMs: microsToMs(trial.watchMicros) },
  );
  return (
    <>
      {link && (
        <LinkButton href={link} aria-describedby={labelId} onClick={autoplayRequest.ask} {...linkProps}>
          Try it
        </LinkButton>
      )}
      <p>
        <a href={page ? getPageAddress(page.pageId) : to.failures(scenario.world)} {...linkProps}>
          {page ? `Troubleshoot: ${page.name}` : 'Troubleshoot'}
        </a>
      </p>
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

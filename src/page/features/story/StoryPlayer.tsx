import { type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { uncapitalize } from '#common/utils/text.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { saveBookmark } from '../../state/bookmarks.ts';
import { getCurrentTitle } from '../../state/catalogues.ts';
import { createAddress } from '../../state/links.ts';
import { parseRoute } from '../../state/route.ts';
import { AnswerButtons } from '../../ui/AnswerButtons.tsx';
import { Button, type HelpSection, LinkButton, useHelpSection } from '../../ui/index.ts';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import { createScreenHistory, readScreenState } from '../screens/screenHistory.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import { useDoubleTapGuard } from '../screens/useDoubleTapGuard.ts';
import { useScreenKeys } from '../screens/useScreenKeys.ts';
import type { StoryDraft } from '../session/analysis/useStory.ts';
import { Comparison } from './Comparison.tsx';
import { DraftStatus } from './DraftStatus.tsx';
import { editStory, openOwnStory, readOwnStoryKey } from './editStory.ts';
import type { OpenedStory } from './openedStory.ts';
import { SecondActSteps } from './SecondActSteps.tsx';
import { StepList } from './StepList.tsx';
import styles from './Story.module.css';
import { StoryFrame } from './StoryFrame.tsx';
import { AuthorsTexts, Summary, Verdict } from './Summary.tsx';
import { STORY_STATE_KEY } from './stateKeys.ts';
import { getStillAt, type TimedStop } from './steps.ts';
import { tellStory } from './telling.ts';
import { createVariantLink } from './variantLink.ts';

export type StoryPlayerProps = StoryDraft & {
  readonly opened: OpenedStory;
  /** The author's steps. Undefined if the story has the draft's. */
  readonly stops: readonly TimedStop[] | undefined;
  /** An embed has no menu, leaves the history of its page alone, and opens links in a new tab. */
  readonly isEmbedded: boolean;
  readonly siteMenu: ReactNode;
  renderByline(scenario: Scenario): ReactNode;
};

const HELP: HelpSection = {
  title: 'Story',
  rows: [
    { keys: ['→', 'Page Down'], description: 'Go to the next screen' },
    { keys: ['←', 'Page Up'], description: 'Go back one screen' },
  ],
};

const NEW_TAB = { target: '_blank', rel: 'noopener' };

const toIndex = (value: unknown) => (Number.isInteger(value) ? Math.max(0, Number(value)) : undefined);

/** `chosen` is the reader's bet. A reader who `hasJumped` went from the summary straight to the second act. */
type Place = { readonly index: number; readonly chosen: number | undefined; readonly hasJumped?: boolean };

/** The entries from before the bet don't have it, so `earlierBet` stays. */
function readPlace(earlierBet?: number): Place {
  const state = readScreenState(STORY_STATE_KEY);
  return {
    index: toIndex(state?.index) ?? 0,
    chosen: earlierBet ?? toIndex(state?.chosen),
    hasJumped: state?.hasJumped === true,
  };
}

const toEntryState = ({ index, chosen, hasJumped }: Place) => ({ index, chosen, hasJumped, key: readOwnStoryKey() });

/** The number of the screen and the reader's bet, which Back and a reload restore. */
function usePlace(hasHistory: boolean) {
  const [store] = useState(() =>
    createStore<Place & { readonly isRestored: boolean }>(() => ({
      ...(hasHistory ? readPlace() : { index: 0, chosen: undefined }),
      isRestored: true,
    })),
  );
  useLayoutEffect(() => {
    if (!hasHistory) return;
    const screens = createScreenHistory({
      key: STORY_STATE_KEY,
      isPageOpen: () => parseRoute(location.hash).page === 'story',
      onRestore: () => store.setState(({ chosen }) => ({ ...readPlace(chosen), isRestored: true })),
    });
    const unsubscribe = store.subscribe((place, before) => {
      if (!place.isRestored) screens.record(place.index < before.index, () => ({ state: toEntryState(place) }));
    });
    return () => {
      unsubscribe();
      screens.stop();
    };
  }, [store, hasHistory]);
  const goTo = (index: number) =>
    store.setState(({ index: from, hasJumped }) => ({
      index,
      hasJumped: index > 0 && (hasJumped || index > from + 1),
      isRestored: false,
    }));
  const bet = (chosen: number) => store.setState({ index: 1, chosen, isRestored: false });
  return { ...useStore(store), goTo, bet, guardClick: useDoubleTapGuard(store.subscribe) };
}

/** Plays a story's screens. */
export function StoryPlayer({ opened, stops, isEmbedded, siteMenu, renderByline, ...draft }: StoryPlayerProps) {
  const { story, table, tableProgress, hasFailed, limit } = draft;
  const { request, view, isPlayground } = opened;
  const { scenario, endMicros } = request;
  const { lang } = scenario;
  const { index: savedIndex, chosen, hasJumped, isRestored, goTo, bet, guardClick } = usePlace(!isEmbedded);
  const { screens, steps, headline, why, help, isAuthored, hasByline, staleCount } = useMemo(
    () => tellStory(opened, stops, story),
    [opened, stops, story],
  );
  const isDrafting = isPlayground && story === undefined && !hasFailed;
  const lastIndex = screens.length - 1;
  // The draft's steps go between the author's.
  const lacksSteps = isDrafting && (stops?.some(({ drafted, stale }) => drafted || stale) ?? true);
  const index = lacksSteps ? 0 : Math.min(savedIndex, lastIndex);
  const shown = screens[index]!;
  const screen = shown.kind;
  const hasBet = screens[0]!.kind === 'bet';
  const act = story?.secondAct;
  const actIndex = screens.findIndex(({ kind }) => kind === 'secondAct');
  const actLabel = `Watch it with ${act?.fixName}`;
  const isLast = index === lastIndex && !isDrafting;
  const canGoOn = index < lastIndex && !lacksSteps;
  const next = canGoOn ? () => goTo(index + 1) : undefined;
  const back = index > 0 ? () => goTo(hasJumped && index === actIndex ? 0 : index - 1) : undefined;
  const linkProps = isEmbedded ? NEW_TAB : {};
  const topic = hasBet ? scenario.question : (headline ?? story?.headline);
  const takeOverMs = shown.kind === 'steps' ? microsToMs(shown.atMicros) : view.viewMs;
  const runHref = useMemo(
    () => createAddress(scenario, { ...view, viewMs: takeOverMs })!,
    [scenario, view, takeOverMs],
  );
  const firstFault = story?.firstFault;
  const breakHref = useMemo(
    () =>
      firstFault &&
      createVariantLink(scenario, view, {
        script: [...scenario.script, ...firstFault.entries],
        watchMicros: endMicros,
      }),
    [scenario, view, firstFault, endMicros],
  );

  function takeOver(event: MouseEvent): void {
    const key = readOwnStoryKey();
    if (key === undefined || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    openOwnStory(runHref, key);
  }
  useHelpSection(HELP);
  useScreenKeys({ next, back });
  usePageTitle(topic);
  const runTitle = getCurrentTitle(scenario);
  const hasTurnedPage = !isEmbedded && !isRestored;
  useEffect(() => {
    if (!hasTurnedPage) return;
    const place = { href: location.hash, entryState: { [STORY_STATE_KEY]: toEntryState({ index, chosen }) } };
    saveBookmark('reading', { ...place, name: topic || runTitle, isFinished: isLast });
  }, [hasTurnedPage, index, chosen, isLast, topic, runTitle]);

  const betStill = { atMicros: msToMicros(scenario.opensAtMs ?? 0), subject: '' };
  // Once the draft has given up, the picture doesn't go on towards the end either.
  const summaryStill = story?.still ?? (limit ? betStill : { atMicros: endMicros, subject: '' });
  const stepStill = shown.atMicros !== undefined && getStillAt(screen === 'steps' ? steps : act!.steps, shown.atMicros);
  const still = stepStill || (screen === 'bet' ? betStill : summaryStill);
  const isOpening = index === 0 && !hasBet;
  const nextLabel = isOpening ? 'Watch it happen' : index + 1 === actIndex ? actLabel : 'Next';
  const title = (
    <>
      {!isEmbedded && siteMenu}
      <h1>Story</h1>
    </>
  );
  const edit = !isEmbedded && (
    <Button
      kind="plain"
      size="small"
      onClick={() => editStory(opened, view, microsToMs(Math.min(endMicros, still.atMicros)))}
    >
      Edit
    </Button>
  );
  const controls = (
    <>
      {back && (
        <Button kind="plain" className={styles.back} onClick={back}>
          Back
        </Button>
      )}
      {!isLast && (
        <Button kind={screen === 'bet' ? 'quiet' : 'primary'} disabled={next === undefined} onClick={next}>
          {screen === 'bet' ? 'Skip the bet' : nextLabel}
        </Button>
      )}
      {isOpening && act && (
        <Button kind="quiet" onClick={() => goTo(actIndex)}>
          {actLabel}
        </Button>
      )}
      {(isLast || isOpening) && breakHref && (
        <LinkButton kind="quiet" href={breakHref} onClick={autoplayRequest.ask} {...linkProps}>
          {`Break it: ${uncapitalize(firstFault!.label)}`}
        </LinkButton>
      )}
      {(isLast || isOpening) && (
        <LinkButton kind={isLast ? 'primary' : 'quiet'} href={runHref} onClick={takeOver} {...linkProps}>
          Try it yourself
        </LinkButton>
      )}
    </>
  );
  const showHeadline = (text: string | undefined) => (
    <>
      <h2 className={styles.headline} dir="auto" lang={lang}>
        {text}
      </h2>
      {hasByline && renderByline(scenario)}
    </>
  );
  return (
    <StoryFrame
      {...{ isPlayground, screen, still, title, controls }}
      request={screen === 'secondAct' ? { scenario: act!.scenario, endMicros: act!.steps.at(-1)!.atMicros } : request}
      action={edit}
      hiddenParts={isAuthored ? undefined : story?.hiddenParts}
      progress={{ value: index, max: Math.max(1, lastIndex) }}
      onClickCapture={guardClick}
    >
      <div aria-live="polite">
        {screen === 'bet' && (
          <>
            {showHeadline(scenario.question)}
            <div lang={lang}>
              <AnswerButtons answers={scenario.answers!} chosen={chosen} onChoose={bet} />
            </div>
            {lacksSteps && <DraftStatus {...{ opened, draft, linkProps }} />}
          </>
        )}
        {screen === 'summary' && (
          <>
            {hasBet && <Verdict scenario={scenario} chosen={chosen} />}
            {headline !== undefined && showHeadline(headline)}
            {headline !== undefined && <AuthorsTexts {...{ why, help, lang }} />}
            {staleCount > 0 && (
              <p className={styles.small}>
                The run has changed since this story was written, so we left out what may no longer be true.
              </p>
            )}
            {story && headline === undefined && isAuthored && (
              <span className={styles.tag}>Measured in a simulation</span>
            )}
            {story && <Summary {...{ story, why, help }} isAside={headline !== undefined} />}
            {headline === undefined && <AuthorsTexts {...{ why, help, lang }} />}
            {headline === undefined && hasByline && renderByline(scenario)}
            {!isPlayground && <p className={styles.small}>A simulation. The picture shows how the run ended.</p>}
            {isPlayground && story === undefined && <DraftStatus {...{ opened, draft, linkProps }} />}
          </>
        )}
        {shown.kind === 'steps' && (
          <>
            <p className={styles.reminder} dir="auto" aria-hidden="true">
              {keepNumbersAttached(topic ?? '')}
            </p>
            <StepList steps={steps} question={story?.question} atMicros={shown.atMicros} lang={lang} />
          </>
        )}
        {shown.kind === 'secondAct' && <SecondActSteps act={act!} atMicros={shown.atMicros} />}
        {screen === 'comparison' && <Comparison {...{ opened, table, tableProgress, linkProps }} story={story!} />}
      </div>
    </StoryFrame>
  );
}

import { Fragment, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { formatMs } from '#common/format/duration.ts';
import { keepUnitsAttached } from '#common/format/units.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { Button, formatCounted, formatNumber, isTyping } from '../../../ui/index.ts';
import { renderInlineCode } from '../../../ui/inlineCode.tsx';
import type { PageStore } from '../pageStore.ts';
import { describeMistake } from '../verdict.ts';
import { PlanReport } from './PlanReport.tsx';
import styles from './Search.module.css';
import { findReportedSearch } from './searchActions.tsx';
import type { Search } from './searchStore.ts';

type Props = { readonly store: PageStore };

/** How far the search has got, and what the run on the stage has to do with it. */
export function SearchReport({ store }: Props) {
  const plan = useStore(store, ({ level }) => level.plan);
  return (
    <>
      <Progress store={store} />
      {plan && <PlanReport store={store} plan={plan} />}
    </>
  );
}

/** Says what *Find bugs* does, until it is pressed. */
export function SearchOffer({ store }: Props) {
  const hasSearched = useStore(store.bugSearch, ({ search }) => search !== undefined);
  if (hasSearched || store.program.search === undefined) return null;
  return (
    <section className={styles.report} aria-label="About Find bugs">
      <h3>The levels can’t catch every bug, so try “Find bugs”</h3>
      <Method program={store.program} />
    </section>
  );
}

export type SearchSummary = { readonly hasBug: boolean; readonly isInconclusive?: boolean; readonly sentence: string };

/** What the search and the user's tests add to a result. Undefined until they have something to say. */
export function useSearchSummary({ bugSearch }: PageStore): SearchSummary | undefined {
  const { search, results } = useStore(bugSearch);
  if (search?.failedRuns || Object.values(results).some(({ kind }) => kind === 'failed'))
    return { hasBug: true, sentence: 'But it fails a run that “Find bugs” has found.' };
  if (search?.progress.skippedRuns || Object.values(results).some(({ kind }) => kind === 'skipped'))
    return {
      hasBug: false,
      isInconclusive: true,
      sentence: 'But a run with random faults stopped at one of our limits.',
    };
  if (search === undefined || search.status === 'running' || countPassed(search) === 0) return undefined;
  return {
    hasBug: false,
    sentence: `In the search, it passed ${formatCounted(countPassed(search), 'run')} with random faults.`,
  };
}

function Method({ program }: { readonly program: Program }) {
  const { text, sources } = program.search!.method;
  return (
    <p>
      {text}
      {sources.map(({ name, url }, index) => (
        <Fragment key={url}>
          {index === 0 ? ' ' : ' · '}
          <a href={url} target="_blank" rel="noreferrer">
            {name}
          </a>
        </Fragment>
      ))}
    </p>
  );
}

const countPassed = ({ progress, failedRuns }: Search): number => progress.runs - progress.skippedRuns - failedRuns;

/** It is announced, so it has no number that changes with each run. */
function getHeadline(search: Search): string {
  if (search.status === 'running')
    return search.progress.shrinking ? 'Found a bug. Shrinking its run …' : 'Searching for bugs …';
  if (search.status === 'found') return 'Found a bug. Press “Open the found run” when you’re done with this one.';
  if (search.status === 'stopped') return 'The search has stopped';
  if (countPassed(search) === 0) return 'No run finished, because each stopped at one of our limits';
  if (search.progress.skippedRuns > 0)
    return `${formatCounted(countPassed(search), 'run')} passed, but ${formatNumber(search.progress.skippedRuns)} didn’t finish, so the search is inconclusive`;
  if (search.failedRuns > 0)
    return `No further bug: ${formatCounted(search.failedRuns, 'run')} failed earlier, and ${formatNumber(countPassed(search))} passed`;
  return `${formatCounted(countPassed(search), 'run')} passed, but that proves nothing about rarer schedules`;
}

const hasEnded = (status: Search['status']): boolean => status === 'clean' || status === 'found';

function describeProgress({ status, progress, maxRuns }: Search): string {
  const { runs, skippedRuns, simulatedMs, shrinking } = progress;
  const count = hasEnded(status)
    ? formatCounted(runs, 'run')
    : `${formatNumber(runs)} of ${formatCounted(maxRuns, 'run')}`;
  const sentences = [`${count}, ${formatMs(Math.round(simulatedMs / 1_000) * 1_000)} of simulated time.`];
  if (skippedRuns > 0)
    sentences.push(`${formatCounted(skippedRuns, 'run')} stopped at one of our limits, before any check had failed.`);
  if (shrinking && status === 'running')
    sentences.push(
      `Leaving out the faults that it doesn’t need: ${shrinking.moves} of ${shrinking.fromMoves} are left.`,
    );
  return keepUnitsAttached(sentences.join(' '));
}

function Progress({ store }: Props) {
  const search = useStore(store.bugSearch, findReportedSearch);
  const { code, ranCode } = useStore(store);
  const section = useRef<HTMLElement>(null);
  // The button is in the footer, so this may have scrolled out of view. A user who is typing stays where they are,
  // and so does one who is busy with another run.
  useEffect(() => {
    if (search?.status !== undefined && search.status !== 'found' && !isTyping(document.activeElement))
      section.current?.scrollIntoView?.({ block: 'center' });
  }, [search?.status]);
  if (search === undefined) return null;
  const { status, progress, maxRuns, problem } = search;
  const skipped = status === 'running' ? undefined : progress.firstSkipped;
  function openSkipped(): void {
    store.showPlan(skipped!.plan);
    // The pressed button disappears.
    requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-primary]')?.focus());
  }
  return (
    <section ref={section} className={styles.report} aria-label="Search" data-status={status}>
      <div role="status">
        <h3>{getHeadline(search)}</h3>
        {problem && <p>{renderInlineCode(describeMistake(problem, ranCode))}</p>}
      </div>
      {!hasEnded(status) && (
        <progress aria-hidden="true" value={progress.shrinking ? undefined : progress.runs} max={maxRuns} />
      )}
      <p className={styles.count}>
        {describeProgress(search)}
        {code !== ranCode && ' This is about the code that you last ran, without your edits.'}
      </p>
      {skipped && (
        <>
          <p>The first such run ended like this: {renderInlineCode(describeMistake(skipped.reason, ranCode))}</p>
          <Button kind="plain" size="small" onClick={openSkipped}>
            Open that run
          </Button>
        </>
      )}
      {status === 'clean' && !skipped && <Method program={store.program} />}
    </section>
  );
}

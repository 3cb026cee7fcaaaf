import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { keepUnitsAttached } from '#common/format/units.ts';
import {
  addOwnTest,
  getTestKey,
  getTestsKey,
  indexOfTest,
  MAX_OWN_TESTS,
  type OwnTest,
  readOwnTests,
  removeOwnTest,
} from '../../../state/ownTests.ts';
import { useIsUnsaved, useStored } from '../../../state/storage.ts';
import { Button, Dialog } from '../../../ui/index.ts';
import { useUndo } from '../../../ui/useUndo.tsx';
import type { PageStore } from '../pageStore.ts';
import { getPlanTest } from '../programStore.ts';
import styles from './Search.module.css';
import type { TestResult } from './searchStore.ts';

type Props = { readonly store: PageStore };

const STATUSES = {
  running: 'Trying it again …',
  failed: 'Still fails',
  passed: 'No longer fails',
  skipped: 'Stops at one of our limits',
  untried: 'Not tried with this code',
};

function summarize(results: readonly (TestResult | undefined)[]): string {
  const count = (kind: TestResult['kind']) => results.filter((result) => result?.kind === kind).length;
  const [failed, passed] = [count('failed'), count('passed')];
  if (count('running') > 0) return 'Trying your tests …';
  const isOnly = results.length === 1;
  if (failed > 0)
    return isOnly ? 'Your test still fails.' : `${failed} of your tests still ${failed === 1 ? 'fails' : 'fail'}.`;
  if (passed === 0) return 'Your tests have no result for this code.';
  if (passed < results.length) return `${passed} of your tests no longer ${passed === 1 ? 'fails' : 'fail'}.`;
  return isOnly ? 'Your test no longer fails.' : `Your ${passed} tests no longer fail.`;
}

/** A line about the found runs that the user keeps, with the way to keep the one on the stage. */
export function OwnTests({ store }: Props) {
  const { program, bugSearch } = store;
  const state = useStore(store);
  const tests = useStored(() => readOwnTests(program));
  const results = useStore(bugSearch, (search) => search.results);
  const isUnsaved = useIsUnsaved(getTestsKey(program.id));
  const [isOpen, setOpen] = useState(false);
  const listButton = useRef<HTMLButtonElement>(null);
  const staged = getPlanTest(state);
  const isShown = staged !== undefined || (bugSearch.isOwn && tests.length > 0);
  const index = staged ? indexOfTest(tests, staged.plan) : -1;
  const isFull = tests.length >= MAX_OWN_TESTS;

  function getSentence(): string {
    if (isUnsaved) return 'This browser’s storage is full or blocked, so only this tab has your tests.';
    if (staged && index < 0)
      return isFull ? `You have ${MAX_OWN_TESTS} tests, which is the limit. Remove one to keep this run.` : '';
    const testResults = tests.map(({ plan }) => results[getTestKey(plan)]);
    if (staged === undefined) return summarize(testResults);
    const kept = `Kept as your test ${index + 1}.`;
    if (!bugSearch.isOwn) return kept;
    if (tests.length > 1) return `${kept} ${summarize(testResults)}`;
    return `${kept} It’s tried again whenever your code runs.`;
  }

  function keep(): void {
    addOwnTest(program, staged!);
    // The pressed button disappears.
    listButton.current?.focus();
  }

  function close(): void {
    setOpen(false);
    // Without tests, the button that opened the list is gone.
    if (!isShown) requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-primary]')?.focus());
  }

  return (
    <>
      {isShown && (
        <div className={styles.tests}>
          <p role="status">{getSentence()}</p>
          {staged && index < 0 && !isFull && (
            <Button size="small" onClick={keep}>
              Keep as a test
            </Button>
          )}
          <Button ref={listButton} kind="plain" size="small" aria-haspopup="dialog" onClick={() => setOpen(true)}>
            Your tests ({tests.length})
          </Button>
        </div>
      )}
      {isOpen && <TestList store={store} tests={tests} onClose={close} />}
    </>
  );
}

type ListProps = Props & { readonly tests: readonly OwnTest[]; readonly onClose: () => void };

function TestList({ store, tests, onClose }: ListProps) {
  const { program, bugSearch } = store;
  const results = useStore(bugSearch, (search) => search.results);
  const { offerUndo, notice } = useUndo();

  function open({ plan }: OwnTest): void {
    const isTried = results[getTestKey(plan)] !== undefined;
    store.selectLevel(program.search!.toLevel(bugSearch.getShownPlan(plan)));
    if (!isTried) void bugSearch.retest(false);
    onClose();
  }

  function remove(test: OwnTest): void {
    removeOwnTest(program, test.plan);
    offerUndo('The test is removed.', () => addOwnTest(program, test));
  }

  return (
    <Dialog title="Your tests" onClose={onClose}>
      <p>
        {`You have ${tests.length} of at most ${MAX_OWN_TESTS} tests. Each is a set of faults that “Find bugs” has found. Whenever your own code runs, each is replayed several times with different timing. They never change your grade.`}
      </p>
      {notice}
      <ol className={styles.testList}>
        {tests.map((test, index) => {
          const status = results[getTestKey(test.plan)]?.kind ?? 'untried';
          return (
            <li key={getTestKey(test.plan)} data-status={status}>
              <b>{`Test ${index + 1}: ${STATUSES[status]}`}</b>
              <Button kind="plain" size="small" aria-label={`Remove test ${index + 1}`} onClick={() => remove(test)}>
                Remove
              </Button>
              <Button
                size="small"
                aria-label={`Open test ${index + 1}`}
                disabled={!bugSearch.canRun()}
                onClick={() => open(test)}
              >
                Open
              </Button>
              <p>{`When it was found: ${keepUnitsAttached(test.sentence)}`}</p>
            </li>
          );
        })}
      </ol>
    </Dialog>
  );
}

import { useStore } from 'zustand';
import { indexOfTest, readOwnTests } from '../../../state/ownTests.ts';
import { useStored } from '../../../state/storage.ts';
import { SearchIcon } from '../../../ui/index.ts';
import { ActionButton, type ProgramAction } from '../nextAction.tsx';
import type { PageStore } from '../pageStore.ts';
import type { Search } from './searchStore.ts';

/** The search that the page reports on. A found run on the stage has its own report. */
export const findReportedSearch = ({ search }: { readonly search?: Search | undefined }): Search | undefined =>
  search?.isDismissed || (search?.status === 'found' && !search.offeredPlan) ? undefined : search;

const LABELS = { stopped: 'Continue', clean: 'Keep searching' };

/**
 * Starts, stops or continues the search, or opens its find. It is offered in free play, beside a found run, and if `isDue`.
 * A search that is under way keeps its button in any level.
 */
export function useSearchAction(store: PageStore, isDue: boolean): ProgramAction | undefined {
  const { program, bugSearch } = store;
  const { level, code, ranCode, mistake } = useStore(store);
  const status = useStore(bugSearch, (state) => findReportedSearch(state)?.status);
  const isShrinking = useStore(bugSearch, ({ search }) => search?.progress.shrinking !== undefined);
  const offeredPlan = useStore(bugSearch, ({ search }) => search?.offeredPlan);
  const isOffered = isDue || level === program.freePlay || level.plan !== undefined || status !== undefined;
  if (program.search === undefined || ranCode === undefined || !isOffered) return undefined;
  if (offeredPlan) return { label: 'Open the found run', perform: () => store.showPlan(offeredPlan) };
  if (isShrinking) return { label: 'Skip shrinking', title: 'Keep the run as it is now', perform: bugSearch.stop };
  if (status === 'running') return { label: 'Stop', title: 'Stop the search', perform: bugSearch.stop };

  const isEdited = code !== ranCode;
  function perform(): void {
    if (isEdited && store.kind === 'browser') store.run();
    void bugSearch.search();
  }
  const isResumed = !isEdited && (status === 'stopped' || status === 'clean');
  return {
    label: isResumed ? LABELS[status] : 'Find bugs',
    icon: <SearchIcon />,
    title: 'Run your code under random faults',
    perform: bugSearch.canRun() && mistake === undefined ? perform : undefined,
  };
}

/** Opens the first of the user's tests that still fails, unless that is on the stage. */
export function useFailingTestAction(store: PageStore): ProgramAction | undefined {
  const { program, bugSearch } = store;
  const staged = useStore(store, ({ level }) => level.plan);
  const tests = useStored(() => readOwnTests(program));
  const plan = useStore(bugSearch, bugSearch.findFailingPlan);
  const isSearching = useStore(bugSearch, (state) => findReportedSearch(state) !== undefined);
  if (plan === undefined || staged === undefined || isSearching) return undefined;
  const index = indexOfTest(tests, plan);
  if (index === indexOfTest(tests, staged)) return undefined;
  return { label: `Next: test ${index + 1}`, perform: () => store.showPlan(plan) };
}

type Props = {
  readonly action: ProgramAction | undefined;
  readonly search: ProgramAction | undefined;
  readonly isSearchPrimary: boolean;
};

/** The primary button comes last. Each keeps its element, and so the keyboard's focus, when they change places. */
export function listActionAndSearch({ action, search, isSearchPrimary }: Props, actionKey = 'action') {
  const leads = search !== undefined && isSearchPrimary;
  const buttons = [
    search && <ActionButton key="search" action={search} kind={leads ? 'primary' : 'quiet'} />,
    action && <ActionButton key={actionKey} action={action} kind={leads ? 'plain' : 'primary'} />,
  ];
  return leads ? buttons.toReversed() : buttons;
}

export const ActionAndSearch = (props: Props) => listActionAndSearch(props);

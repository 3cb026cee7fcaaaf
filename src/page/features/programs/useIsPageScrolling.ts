import { useIsPhone, useMediaQuery } from '../../ui/index.ts';
import type { ProgramStore } from './programStore.ts';

const HALF_LAPTOP = '(min-width: 39rem) and (min-height: 34rem)';

/** Whether the page has a phone's layout. A window beside the learner's editor still fits the picture and the code. */
export function useIsPageScrolling(store: ProgramStore): boolean {
  const { file, fileTab } = store.getState();
  const isBesideEditor = useMediaQuery(HALF_LAPTOP) && file !== undefined && fileTab === undefined;
  return useIsPhone() && !isBesideEditor;
}

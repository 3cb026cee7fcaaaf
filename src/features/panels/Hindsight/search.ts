import type { FixView } from '../../../analysis/hindsight/fixView.ts';
import { countSearchParts, type SearchPart, selectFixes } from '../../../analysis/hindsight/searchParts.ts';
import { type AnalysisWorker, runInPool } from '../../../analysis/pool.ts';
import type { Scenario, World } from '../../../simulation/scenarios/types.ts';
import { askOwnLab, newLabWorker, workerCount } from '../labWorker.ts';

export type SavedNews = { readonly rows: readonly FixView[]; readonly isOver: boolean };

/**
 * Looks for what would have kept a promise, with several workers at once, and then for what later changes still save. Gives the way to
 * end it.
 */
export function searchSaved(
  scenario: Scenario,
  world: World,
  promise: string,
  onNews: (news: SavedNews) => void,
  onError: () => void,
): () => void {
  const count = countSearchParts(scenario, world);
  const parts: SearchPart<FixView>[] = [];
  const workers: AnalysisWorker[] = [];
  let isOver = false;
  let endLate = () => {};
  const lookLater = (rows: readonly FixView[]) => {
    const ends = rows.map(({ change, untilMicros }) => ({ change, untilMicros }));
    endLate = askOwnLab({ kind: 'late', scenario, promise, rows: ends }, (message) => {
      endLate();
      // The rows are true without it.
      if (message.kind !== 'late') return;
      onNews({ rows: rows.map((row, place) => ({ ...row, late: message.late[place] })), isOver });
    });
  };
  runInPool<SearchPart<FixView>>(
    {
      open: { kind: 'search', scenario, promise },
      count,
      jobAt: (index) => ({ kind: 'part', index }),
      getResult: (message) => (message.kind === 'searched' ? message : undefined),
    },
    {
      createWorker() {
        const worker = newLabWorker();
        workers.push(worker);
        return worker;
      },
      workerCount: workerCount(),
      isCancelled: () => isOver,
      onLine(part) {
        if (isOver) return;
        parts.push(part);
        const news = selectFixes(parts, count);
        isOver = news.isOver;
        onNews(news);
        if (isOver && news.rows.length > 0) lookLater(news.rows);
      },
    },
  ).catch(() => !isOver && onError());
  return () => {
    isOver = true;
    endLate();
    // What they are at may take long, and nobody waits for it.
    for (const worker of workers) worker.stop();
  };
}

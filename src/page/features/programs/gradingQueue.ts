import type { CodeEvent, SeedBatch } from '#runs/grader/messages.ts';
import { mergeRuleWarnings } from '#runs/grader/programs/ruleWarnings.ts';
import type { Level } from '#worlds/common/programs/program.ts';

/** A smaller batch waits for the main thread more often, and a larger one leaves workers idle at the end. */
const BATCH_SIZE = 4;

export type BatchResult = Extract<CodeEvent, { readonly kind: 'graded' | 'mistake' }>;

type GradedLevel = Pick<Level, 'id' | 'seedCount'>;

const splitIntoBatches = ({ id, seedCount }: GradedLevel): SeedBatch[] =>
  Array.from({ length: Math.ceil(seedCount / BATCH_SIZE) }, (_, index) => ({
    level: id,
    firstSeed: index * BATCH_SIZE + 1,
    lastSeed: Math.min((index + 1) * BATCH_SIZE, seedCount),
  }));

/**
 * Hands out batches of seeds, and takes their results in any order. It reports what grading them one by one would:
 * the levels in order, each up to its first failing seed, until the first mistake.
 */
export function createGradingQueue(levels: readonly GradedLevel[]) {
  let unreported = levels.flatMap(splitIntoBatches);
  const taken = new Set<SeedBatch>();
  const results = new Map<SeedBatch, BatchResult>();

  /** Adds the warnings of the level's earlier batches to its last result. */
  function withAllWarnings(last: BatchResult): BatchResult {
    if (last.kind !== 'graded' || last.failedSeed !== undefined) return last;
    const ofLevel = [...taken].filter(({ level }) => level === last.level).map((batch) => results.get(batch));
    const warnings = mergeRuleWarnings(...ofLevel.map((result) => (result?.kind === 'graded' ? result.warnings : [])));
    return warnings.length === 0 ? last : { ...last, warnings };
  }

  function takeCertainEvents(): CodeEvent[] {
    const events: CodeEvent[] = [];
    while (unreported[0] !== undefined && results.has(unreported[0])) {
      const batch = unreported.shift()!;
      const result = results.get(batch)!;
      if (result.kind === 'mistake') unreported = [];
      const isLastOfLevel = unreported[0]?.level !== batch.level;
      if (isLastOfLevel) events.push(withAllWarnings(result));
      if (unreported.length === 0) events.push({ kind: 'over' });
    }
    return events;
  }

  return {
    take(): SeedBatch | undefined {
      const next = unreported.find((batch) => !taken.has(batch));
      if (next !== undefined) taken.add(next);
      return next;
    },
    /** Returns the events that have become certain. */
    complete(batch: SeedBatch, result: BatchResult): readonly CodeEvent[] {
      results.set(batch, result);
      // A mistake keeps the later levels for now, because it doesn't count if an earlier seed of its level fails.
      if (result.kind === 'mistake' || result.failedSeed !== undefined)
        unreported = unreported.filter(({ level, firstSeed }) => level !== batch.level || firstSeed <= batch.firstSeed);
      return takeCertainEvents();
    },
  };
}

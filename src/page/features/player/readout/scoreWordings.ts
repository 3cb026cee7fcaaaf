import type { ScoreReading } from '../../session/score/scoreReading.ts';

export type Sentence = {
  readonly text: string;
  /** `now` is about the run, and the others are about the latest change. */
  readonly kind: 'now' | 'gain' | 'cost' | 'note';
};

/** The status on two lines. A phone runs them together. */
export type Wording = readonly [first: readonly Sentence[], second: readonly Sentence[]];

/** The ways to word the status, from the fullest to the shortest. None shows a gain without its cost. */
export function listWordings(reading: Pick<ScoreReading, 'now' | 'hasNews' | 'win' | 'tone'>): readonly Wording[] {
  const { now, hasNews, win, tone } = reading;
  const present: readonly Sentence[] = [{ text: now, kind: 'now' }];
  if (win === undefined) return [[present, []]];

  const kind = win.kind === 'helped' ? 'gain' : 'cost';
  const headline: Sentence = { text: win.headline, kind };
  const brief: Sentence = { text: win.brief, kind };
  const detail: readonly Sentence[] = win.detail ? [{ text: win.detail, kind: kind === 'gain' ? 'cost' : 'note' }] : [];
  const cost = win.kind === 'helped' ? detail : [];
  const winAlone = [detail, cost].flatMap((second) => [headline, brief].map((first): Wording => [[first], second]));
  if (!hasNews) return winAlone;

  // A change that has backfired explains the present, so it comes first.
  if (win.kind === 'hurt') return [[[headline], [...detail, ...present]], [[headline], present], ...winAlone];
  const both: readonly Wording[] = [
    [present, [headline, ...detail]],
    [[...present, headline], detail],
    ...winAlone.slice(1).map((lines): Wording => [present, lines.flat()]),
  ];
  if (tone !== 'alarm') return [...both.slice(0, 2), ...winAlone];
  // Only a warning matters more than the change. The meters show a gain too.
  return [...both, [present, []]];
}

import { capitalize } from '../../../utils/text.ts';
import type { ScoreReading, Win } from './scoreReading.ts';

export type Sentence = { readonly text: string; readonly isAboutChange: boolean };

/** The status on two lines. A phone runs them together. */
export type Wording = readonly [first: readonly Sentence[], second: readonly Sentence[]];

const MAX_FACTS = 3;
const SHORT_NAME = 'the change';

export const describeWin = ({ name, result }: Pick<Win, 'name' | 'result'>): string => `Since ${name}: ${result}.`;

const toFact = (text: string): Sentence => ({ text, isAboutChange: false });
const toChange = (text: string): Sentence => ({ text, isAboutChange: true });

/** The whole list, and then one item fewer each time. */
const shorten = <T>(items: readonly T[], minLength = 0): readonly (readonly T[])[] =>
  Array.from({ length: items.length + 1 - minLength }, (_, dropped) => items.slice(0, items.length - dropped));

/** The ways to word the status, from the fullest to the shortest. Each drops the least important part of the one before. */
export function listWordings({ facts, win, tone }: Pick<ScoreReading, 'facts' | 'win' | 'tone'>): readonly Wording[] {
  const fact = toFact(facts[0]!);
  const others = facts.slice(1, win ? MAX_FACTS - 1 : MAX_FACTS).map(toFact);
  const withoutWin = shorten(others).map((rest): Wording => [[fact], rest]);
  if (win === undefined) return withoutWin;

  const headline = toChange(describeWin(win));
  const details = win.details.map(toChange);
  // Without a gain, the price is all that the change has done.
  const result = win.text.gain ?? win.text.price ?? win.result;
  const briefs = [win.name, SHORT_NAME].map((name) => toChange(describeWin({ name, result })));
  const explained = shorten(details, 1);
  if (!win.isFirst)
    return [
      [
        [fact, ...others],
        [headline, ...details],
      ],
      ...explained.map((kept): Wording => [[fact], [headline, ...kept]]),
      ...briefs.map((brief): Wording => [[fact], [brief]]),
      ...withoutWin,
    ];
  // A harm that goes on matters more than the last of the details.
  const withHarm = tone === 'alarm' ? explained.map((kept): Wording => [[headline], [...kept, fact]]) : [];
  return [
    ...shorten([fact, ...others], 1).map((kept): Wording => [[headline], [...details, ...kept]]),
    ...withHarm,
    ...explained.map((kept): Wording => [[headline], kept]),
    ...[...briefs, toChange(`${capitalize(result)}.`)].map((brief): Wording => [[brief], []]),
  ];
}

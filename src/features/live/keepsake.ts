import { addressToKeep, type LiveHost } from '../../state/wholeAddress.ts';
import { textFields } from '../../worlds/textFields.prepared.ts';
import type { PlayedRun } from './chronicle.ts';

/** What somebody takes home from a workshop: one page that needs nothing else, with links that replay every run. */
export type Keepsake = {
  readonly title: string;
  readonly date: Date;
  readonly runs: readonly PlayedRun[];
  /** What stands beside an answer on which so many bet. */
  readonly betWords: (bets: number) => string;
  /** What was written, by what was asked. */
  readonly sentences: readonly { readonly question: string; readonly texts: readonly string[] }[];
  readonly rules: readonly {
    readonly question: string;
    readonly words: string;
    readonly link?: string;
    readonly code?: string;
  }[];
};

const ENTITIES: { readonly [letter: string]: string } = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const plain = (text: string): string => text.replace(/[&<>"]/g, (letter) => ENTITIES[letter]!);

const STYLE = `
body { max-width: 44rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; color-scheme: light dark }
h2 { margin-top: 2.5rem } li { margin: .25rem 0; overflow-wrap: anywhere } pre { overflow: auto }
`.trim();

export function writeKeepsake({ title, date, runs, betWords, sentences, rules }: Keepsake, live?: LiveHost): string {
  const link = (fragment: string, words: string) => `<a href="${plain(addressToKeep(fragment, live))}">${words}</a>`;
  const section = (heading: string, parts: readonly string[]) =>
    parts.length === 0 ? [] : [`<h2>${heading}</h2>`, ...parts];
  const list = (items: readonly string[]) => `<ul>\n${items.map((item) => `<li>${item}</li>`).join('\n')}\n</ul>`;
  const answerWords = ({ text, right }: PlayedRun['answers'][number], bets: number) =>
    [plain(text), right && '<strong>This was right.</strong>', bets > 0 && betWords(bets)].filter(Boolean).join(' ');
  const day = new Intl.DateTimeFormat('en', { dateStyle: 'long' }).format(date);
  return [
    '<!doctype html>',
    `<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">`,
    `<title>${plain(title)}</title><style>${STYLE}</style></head><body>`,
    `<h1>${plain(title)}</h1>`,
    `<p>${day}. Each link replays its run exactly.</p>`,
    ...section(
      'The runs',
      runs.flatMap(({ title: name, opened, now, question, answers, bets }) => [
        `<h3>${plain(name)}</h3>`,
        `<p>${link(opened, 'Play it')}${now === undefined ? '' : ` · ${link(now, 'with all that was done to it')}`}</p>`,
        ...(question && answers.length > 0
          ? [`<p>${plain(question)}</p>`, list(answers.map((answer, place) => answerWords(answer, bets[place] ?? 0)))]
          : []),
      ]),
    ),
    ...section(
      'What was written',
      sentences.flatMap(({ question, texts }) => [`<p>${plain(question)}</p>`, list(texts.map(plain))]),
    ),
    ...section(
      'The rules',
      rules.flatMap(({ question, words, link: run, code }) => [
        `<p>${plain(question)} ${plain(words)}${run === undefined ? '' : ` ${link(run, 'Play it')}`}</p>`,
        ...(code === undefined ? [] : [`<pre>${plain(code)}</pre>`]),
      ]),
    ),
    '</body></html>',
    '',
  ].join('\n');
}

export const fileName = (date: Date): string => `workshop-${date.toISOString().slice(0, 10)}.html`;

/** What was written, with what each text field asks. */
export const sentencesOf = (written: { readonly [field: string]: readonly string[] }): Keepsake['sentences'] =>
  Object.entries(written).flatMap(([field, texts]) => {
    const question = textFields[field];
    return question === undefined || texts.length === 0 ? [] : [{ question, texts }];
  });

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type InlineNode, markupToPlainText, parseMarkup } from '#engine/curriculum/markup.ts';

const parseLine = (text: string) => {
  const [block] = parseMarkup(text);
  return block?.is === 'paragraph' ? block.pieces : undefined;
};

/** Serialises parsed nodes back to their source. */
const toSource = (pieces: readonly InlineNode[]): string =>
  pieces
    .map((piece) => {
      if (typeof piece === 'string') return piece;
      if (piece.is === 'strong') return `**${toSource(piece.pieces)}**`;
      if (piece.is === 'em') return `*${toSource(piece.pieces)}*`;
      return piece.is === 'code' ? `\`${piece.text}\`` : (piece as { typed: string }).typed;
    })
    .join('');

test('parses nested bold, italics, code, links and values', () => {
  expect(parseLine('A **leader** of {servers}, see `log` and *[Raft](https://raft.github.io)*.')).toEqual([
    'A ',
    { is: 'strong', pieces: ['leader'] },
    ' of ',
    { is: 'number', of: 'servers', typed: '{servers}' },
    ', see ',
    { is: 'code', text: 'log' },
    ' and ',
    {
      is: 'em',
      pieces: [{ is: 'link', to: 'https://raft.github.io', pieces: ['Raft'], typed: '[Raft](https://raft.github.io)' }],
    },
    '.',
  ]);
});

test('splits paragraphs at blank lines, and parses dashed lines as a list', () => {
  expect(parseMarkup('One\ntwo\n\nThree:\n- a\n- b\n\n\n- c')).toEqual([
    { is: 'paragraph', pieces: ['One\ntwo'] },
    { is: 'paragraph', pieces: ['Three:'] },
    { is: 'list', items: [['a'], ['b']] },
    { is: 'list', items: [['c']] },
  ]);
});

test.each(['2 * 3 * 4', 'a ** b', '{ x }', '[not a link]', 'f(x)[1]', '-5 degrees', '``', '****'])(
  'treats %s as literal text',
  (text) => {
    expect(parseLine(text)).toEqual([text]);
  },
);

test('loses no characters of any input', async () => {
  const marks = fc.array(
    fc.constantFrom('*', '**', '`', '[', ']', '(', ')', '{', '}', 'a', ' ', 'b c', '[a](b)', '{a.b}', '- '),
    { maxLength: 30 },
  );
  await fc.assert(
    fc.property(
      marks.map((some) => some.join('')),
      (text) => {
        const read = parseMarkup(text)
          .flatMap((block) => (block.is === 'paragraph' ? [block.pieces] : block.items))
          .map(toSource)
          .join('');
        expect(read).toBe(text.replace(/^ {0,3}[-*] +(?=\S)/, '').trim());
        expect(markupToPlainText(parseLine(text) ?? [], (_, typed) => typed).length).toBeLessThanOrEqual(text.length);
      },
    ),
    { numRuns: 2_000 },
  );
});

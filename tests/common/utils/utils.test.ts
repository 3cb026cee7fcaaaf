import { expect, test } from 'vitest';
import { clamp, sum, sumBy } from '#common/utils/math.ts';
import { capitalize, escapeHtml, formatList, toSentenceCase, uncapitalize } from '#common/utils/text.ts';
import { isObject, isSameList, tryParseJson } from '#common/utils/values.ts';

test('only the first letter changes case', () => {
  expect(['an SQS queue', ''].map(capitalize)).toEqual(['An SQS queue', '']);
  expect(['An SQS queue', ''].map(uncapitalize)).toEqual(['an SQS queue', '']);
});

test('a camel-case name becomes the words of a sentence', () => {
  expect(toSentenceCase('requestVoteReply')).toBe('Request vote reply');
});

test('a list has its conjunction before the last item, without a comma', () => {
  expect([[], [2], [2, 3], [2, 3, 5]].map((items) => formatList(items))).toEqual(['', '2', '2 and 3', '2, 3 and 5']);
  expect(formatList(['a', 'b', 'c'], 'or')).toBe('a, b or c');
});

test('escaped text can end neither an element nor an attribute', () => {
  expect(escapeHtml('"></a>&lt;')).toBe('&quot;&gt;&lt;/a&gt;&amp;lt;');
});

test('clamp keeps a value between its bounds, and prefers the minimum if they cross', () => {
  expect([0, 2, 9].map((value) => clamp(value, 1, 3))).toEqual([1, 2, 3]);
  expect(clamp(2, 3, 1)).toBe(3);
});

test('sums start at zero', () => {
  expect([sum([]), sum([1, 2, 4]), sumBy(['a', 'bc'], (word) => word.length)]).toEqual([0, 7, 3]);
});

test('null and arrays are not objects', () => {
  expect([null, [], 'a', undefined, { a: 1 }].filter(isObject)).toEqual([{ a: 1 }]);
});

test('lists are the same only with identical items in the same order', () => {
  expect(isSameList([1, 2], [1, 2])).toBe(true);
  expect(isSameList([1, 2], [2, 1])).toBe(false);
  expect(isSameList([1], [1, 2])).toBe(false);
  expect(isSameList([{}], [{}])).toBe(false);
});

test('invalid JSON parses as undefined', () => {
  expect(['{"a":1}', 'null', '{'].map(tryParseJson)).toEqual([{ a: 1 }, null, undefined]);
});

import { CompletionContext } from '@codemirror/autocomplete';
import { javascript } from '@codemirror/lang-javascript';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { completeApi } from '#page/features/exercises/assistance/apiCompletion.ts';

const complete = completeApi(
  ['queue.release(job)', 'sleep(ms)', 'job.id', 'error.name'].map((signature) => ({ signature, sentence: '' })),
);

test.each([
  ['await queue.', ['release(job)']],
  ['await qu', ['queue.release(job)']],
  ['await rel', ['queue.release(job)']],
  ['await sl', ['sleep(ms)']],
  ['job?.', ['id']],
  ['e.', ['id', 'name']],
  ['Math.', []],
  ['sleep(1.', []],
  ['if (a) {} else', []],
  ['// the queue.', []],
  ['const sl', []],
])('completes %j', async (doc, expected) => {
  const state = EditorState.create({ doc, extensions: javascript() });
  const result = await complete(new CompletionContext(state, doc.length, false));
  expect(result?.options.map(({ label, detail }) => label + detail) ?? []).toEqual(expected);
});

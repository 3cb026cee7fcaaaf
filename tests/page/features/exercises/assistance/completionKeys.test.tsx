import { completionStatus, startCompletion } from '@codemirror/autocomplete';
import { defaultKeymap } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { EditorView, keymap, runScopeHandlers } from '@codemirror/view';
import { afterEach, expect, test, vi } from 'vitest';
import { assistance } from '#page/features/exercises/assistance/assistance.ts';
import { getApi } from './support.ts';

afterEach(() => vi.useRealTimers());

test.for([
  { typed: 'me', keys: ['Enter'], result: 'me\n' },
  { typed: 'mess', keys: ['Enter'], result: 'message' },
  { typed: 'me', keys: ['ArrowDown', 'Enter'], result: 'message' },
])('$keys after “$typed”, with the list open', async ({ typed, keys, result }, { onTestFinished }) => {
  const start = 'let me, message;\nvoted = ';
  const view = new EditorView({
    doc: start + typed,
    selection: { anchor: start.length + typed.length },
    extensions: [keymap.of(defaultKeymap), javascript(), assistance(getApi('worker'), { loadsTypes: false })],
  });
  onTestFinished(() => view.destroy());
  startCompletion(view);
  await expect.poll(() => completionStatus(view.state)).toBe('active');
  // The list ignores keys for a moment after it has opened.
  vi.setSystemTime(Date.now() + 1_000);
  for (const key of keys) runScopeHandlers(view, new KeyboardEvent('keydown', { key }), 'editor');
  expect(view.state.sliceDoc(start.length).replace(/ +$/, '')).toBe(result);
});

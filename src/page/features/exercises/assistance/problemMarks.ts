import { type Diagnostic, forEachDiagnostic, linter } from '@codemirror/lint';
import { type EditorState, type Extension, StateEffect, StateField } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { lazyModule } from '../../../ui/index.ts';
import type { CodeApi, Problem } from './protocol.ts';
import { createSentenceElement } from './sentenceElement.ts';
import { askTypeService } from './typeClient.ts';

/** Debounces the check while somebody types. */
const CHECK_DELAY_MS = 500;

/** It contains the grader's parsers, which code that is only shown doesn't need. */
const basicCheck = lazyModule(() => import('./basicCheck.ts'));

export const checkAgain = StateEffect.define<null>();

/** Whether the last thing that the user did was to type or delete part of a word. */
const isMidWord = StateField.define({
  create: () => false,
  update(wasMidWord, transaction) {
    const { newDoc, newSelection, selection, effects } = transaction;
    if (transaction.isUserEvent('input.type') || transaction.isUserEvent('delete.backward')) {
      const { head } = newSelection.main;
      return /[\w$.]/.test(newDoc.sliceString(head - 1, head));
    }
    const hasMovedOn = transaction.docChanged || selection || effects.some((effect) => effect.is(leaveWord));
    return wasMidWord && !hasMovedOn;
  },
});
const leaveWord = StateEffect.define<null>();

async function findProblems(code: string, api: CodeApi): Promise<readonly Problem[]> {
  const check = await basicCheck.load().catch(() => undefined);
  const basic = check?.checkWithoutTypes(code, api) ?? [];
  if (basic[0]?.kind === 'syntax') return basic;
  const typed = (await askTypeService('check', { api, code, at: 0 })) ?? [];
  // Both may find the same mistake.
  return [...basic, ...typed.filter(({ from, to }) => !basic.some((other) => other.from < to && from < other.to))];
}

function isMarked(state: EditorState, problem: Problem): boolean {
  let isFound = false;
  forEachDiagnostic(state, ({ message }, from) => {
    isFound ||= message === problem.sentence && from === problem.from;
  });
  return isFound;
}

const toDiagnostic = ({ from, to, sentence }: Problem): Diagnostic => ({
  from,
  to,
  severity: 'error',
  message: sentence,
  renderMessage: () => createSentenceElement(sentence),
});

/** Underlines mistakes. In the middle of a word, marks may disappear, but no new one appears. */
export const problemMarks = (api: CodeApi): Extension => [
  isMidWord,
  EditorView.focusChangeEffect.of((_, isFocused) => (isFocused ? null : leaveWord.of(null))),
  linter(
    async (view) => {
      const problems = await findProblems(view.state.doc.toString(), api);
      const { state } = view;
      return problems.filter((problem) => !state.field(isMidWord) || isMarked(state, problem)).map(toDiagnostic);
    },
    {
      delay: CHECK_DELAY_MS,
      needsRefresh: ({ startState, state, transactions }) =>
        startState.field(isMidWord) !== state.field(isMidWord) ||
        transactions.some(({ effects }) => effects.some((effect) => effect.is(checkAgain))),
    },
  ),
];

import { autocompletion, type CompletionSource } from '@codemirror/autocomplete';
import { localCompletionSource } from '@codemirror/lang-javascript';
import { lintKeymap } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { completeApi } from './apiCompletion.ts';
import { newlineAfterCompleteWord } from './completionKeys.ts';
import { helpTooltips } from './helpTooltips.ts';
import { checkAgain, problemMarks } from './problemMarks.ts';
import type { CodeApi } from './protocol.ts';
import { createSentenceElement } from './sentenceElement.ts';
import { askTypeService, hasTypes, startTypeService } from './typeClient.ts';

/** After these, a list can open by itself: a word, a dot, a quote, or the place of an object's next field. */
const COMPLETION_TRIGGER = /[\w$.'"]|[{,] /;

const completeWithTypes =
  (api: CodeApi): CompletionSource =>
  async (context) => {
    const { state, pos, explicit } = context;
    if (!explicit && !context.matchBefore(COMPLETION_TRIGGER)) return null;
    const found = await askTypeService('complete', { api, code: state.doc.toString(), at: pos });
    if (found === undefined || (found.from === pos && !found.isShortList && !explicit)) return null;
    const options = found.options.map(({ info, ...option }) => ({
      ...option,
      ...(info && { info: () => createSentenceElement(info) }),
    }));
    return { from: found.from, options };
  };

const withoutTypes =
  (source: CompletionSource): CompletionSource =>
  (context) =>
    hasTypes() ? null : source(context);

const loadTypesOnFocus = (api: CodeApi): Extension =>
  EditorView.domEventObservers({
    focus(_, view) {
      const start = startTypeService({ api, code: view.state.doc.toString(), at: 0 });
      void start.then(() => view.dispatch({ effects: checkAgain.of(null) }));
    },
  });

/**
 * Marks, completion and hover help. Until TypeScript's language service is ready, and for good if it can't be loaded,
 * the checks and completions that need no types work alone.
 */
export const assistance = (api: CodeApi, { loadsTypes }: { readonly loadsTypes: boolean }): Extension => [
  problemMarks(api),
  keymap.of(lintKeymap),
  newlineAfterCompleteWord,
  autocompletion({
    override: [completeWithTypes(api), ...[completeApi(api.entries), localCompletionSource].map(withoutTypes)],
    icons: false,
  }),
  helpTooltips(api),
  loadsTypes ? loadTypesOnFocus(api) : [],
];

import { type Extension, StateEffect, StateField } from '@codemirror/state';
import { EditorView, hoverTooltip, showTooltip, type Tooltip } from '@codemirror/view';
import type { CodeApi, Help } from './protocol.ts';
import { createSentenceElement } from './sentenceElement.ts';
import { askTypeService } from './typeClient.ts';

function toTooltip({ from, to, signature, sentence }: Help): Tooltip {
  const dom = Object.assign(document.createElement('div'), { className: 'cm-help' });
  dom.append(createSentenceElement(`\`${signature}\``), createSentenceElement(sentence));
  return { pos: from, end: to, above: true, create: () => ({ dom }) };
}

const setSignature = StateEffect.define<Tooltip | null>();

/** It stays while the user types a call's arguments, and hides at anything else. */
const signatureTooltip = StateField.define<Tooltip | null>({
  create: () => null,
  update(shown, transaction) {
    const effect = transaction.effects.findLast((candidate) => candidate.is(setSignature));
    if (effect !== undefined) return effect.value;
    const { selection, newDoc, newSelection } = transaction;
    const { head } = newSelection.main;
    const continuesArguments =
      transaction.isUserEvent('input') && !/[);]|^\s*$/.test(newDoc.sliceString(head - 2, head));
    return (selection || transaction.docChanged) && !continuesArguments ? null : shown;
  },
  provide: (field) => showTooltip.from(field),
});

const showSignatureOnCall = (api: CodeApi): Extension =>
  EditorView.updateListener.of(async ({ view, state, transactions, focusChanged }) => {
    if (focusChanged) return view.dispatch({ effects: setSignature.of(null) });
    const at = state.selection.main.head;
    const isTyped = transactions.some((transaction) => transaction.isUserEvent('input.type'));
    if (!isTyped || state.sliceDoc(at - 1, at) !== '(') return;
    const help = await askTypeService('signature', { api, code: state.doc.toString(), at });
    if (help && view.state.doc === state.doc) view.dispatch({ effects: setSignature.of(toTooltip(help)) });
  });

/** Explains a name under the pointer, and a call of our API once its `(` is typed. */
export const helpTooltips = (api: CodeApi): Extension => [
  hoverTooltip(
    async ({ state }, at) => {
      const help = await askTypeService('hover', { api, code: state.doc.toString(), at });
      return help ? toTooltip(help) : null;
    },
    { hideOnChange: true },
  ),
  signatureTooltip,
  showSignatureOnCall(api),
];

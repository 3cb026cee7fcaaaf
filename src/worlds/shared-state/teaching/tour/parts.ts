import type { MessageAppearance } from '#engine/scene/scene.ts';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import type { ProgramLine, ProgramProps } from '#engine/scene/shapes/program.ts';
import type { Label } from '#engine/scene/shapes/rowParts.ts';
import type { RowStoreProps } from '#engine/scene/shapes/rowStore.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { hideParts } from '#engine/tours/hideParts.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import type { SharedStateMessage } from '../../model/protocol/messages.ts';
import type { SharedState } from '../../model/types.ts';
import { arrange } from '../../picture/arrangement.ts';
import { getAppHue, PRODUCER } from '../../picture/context.ts';
import { stage } from '../../picture/stage.ts';

/** No beat reveals `details`, because they would only distract. */
export type Part = 'row counts' | 'statuses' | 'details';

/** The tour has no legend, so a statement says what it is. */
const STATEMENTS: { readonly [Kind in SharedStateMessage['kind']]?: string } = {
  select: 'read',
  update: 'write',
  commit: 'commit',
};

function findAppearance({ kind }: SharedStateMessage, from: Address): MessageAppearance | undefined {
  const label = STATEMENTS[kind];
  return label === undefined ? undefined : { form: 'capsule', label, hue: getAppHue(from) };
}

const withNamedStatements: SceneDescription<SharedState> = {
  ...stage,
  // A phone would draw every message as a dot, but the tour's traffic is light enough for labels.
  arrange: (...args) => ({ ...arrange(...args), isTight: false }),
  getMessageAppearance: (message, from, ...rest) =>
    findAppearance(message, from) ?? stage.getMessageAppearance(message, from, ...rest),
};

/** By a label's longest text. */
type Rewordings = { readonly [text: string]: string };

/** Commits aren't introduced yet, and “handles” would give a bet away. */
const PLAIN_STATUSES: Rewordings = { 'has committed its like': 'has finished', 'handles job 1': 'has found job 1' };
const PLAIN_RESULTS: Rewordings = { '1 row': 'OK', '1 row, no error': 'no error' };

function reword(label: Label, rewordings: Rewordings): Label {
  const words = rewordings[label.texts[0]!];
  return words === undefined ? label : { ...label, texts: [words] };
}

const withoutRowCounts = (props: ProgramProps): ProgramProps => ({
  ...props,
  lines: props.lines.map((line) => ({ ...line, result: line.result && reword(line.result, PLAIN_RESULTS) })),
});

const toPlainLine = (line: ProgramLine): ProgramLine => ({
  ...line,
  code: line.code.map((form) => form.replace(', version', '')),
});

/** Only the counter lists its reads and writes, so only its statements are numbered. */
const withoutJobOrdinal = (line: ProgramLine, { lines }: ProgramProps): ProgramLine =>
  lines.some(({ code }) => code[0]!.includes('photos')) ? { ...line, ordinal: undefined } : line;

export const drawApps = hideParts<SharedState, Part>(withNamedStatements, {
  'row counts': { props: { app: withoutRowCounts } },
  statuses: { props: { app: (props: ProgramProps) => ({ ...props, status: reword(props.status, PLAIN_STATUSES) }) } },
  details: {
    names: [PRODUCER],
    messages: ['submit', 'submitted', 'stored'],
    props: {
      app: (props: ProgramProps) => ({
        ...props,
        lines: props.lines.map((line) => withoutJobOrdinal(toPlainLine(line), props)),
      }),
      // On a phone, one job's history would displace the table, and with it the jobs that are free.
      [DATABASE]: (props: RowStoreProps) => (props.tables.length > 0 ? { ...props, detail: undefined } : props),
    },
  },
});

import type { Message } from '#engine/simulation/kernel/types.ts';
import { formatCounted } from '../../ui/index.ts';
import { getStepRules } from '../session/steps/stepActions.ts';
import { useSessionStore } from '../session/useSession.ts';
import styles from './Cards.module.css';

/* A learner's program can send anything, so these limit what is rendered. */
const MAX_FIELDS = 30;
const MAX_DEPTH = 2;
const MAX_TEXT_LENGTH = 300;
/** An object whose JSON is no longer than this stays on its field's line. */
const MAX_INLINE_LENGTH = 40;

type Field = readonly [name: string, value: unknown];

const listFields = (value: object): readonly Field[] =>
  Object.entries(value).filter(([, field]) => field !== undefined);

const truncate = (text: string): string =>
  text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;

/** A message's fields under their real names, with the bookkeeping folded. */
export function MessageFields({ message }: { readonly message: Message }) {
  const { bookkeepingFields, findProgramFields } = getStepRules(useSessionStore());
  const programFields = findProgramFields?.(message);
  const fields = programFields ? listFields(programFields) : listFields(message).filter(([name]) => name !== 'kind');
  const folded = programFields ? [] : fields.filter(([name]) => bookkeepingFields.includes(name));
  return (
    <div className={styles.fields}>
      <Fields fields={fields.filter((field) => !folded.includes(field))} depth={0} />
      {folded.length > 0 && (
        <details>
          <summary>Bookkeeping</summary>
          <Fields fields={folded} depth={0} />
        </details>
      )}
    </div>
  );
}

function Fields({ fields, depth }: { readonly fields: readonly Field[]; readonly depth: number }) {
  const rows = fields.slice(0, MAX_FIELDS).map(([name, value]) => {
    const json = JSON.stringify(value);
    if (typeof value !== 'object' || value === null || json.length <= MAX_INLINE_LENGTH || depth === MAX_DEPTH)
      return (
        <div key={name} translate="no">
          {truncate(name)}: <b>{truncate(json)}</b>
        </div>
      );
    return (
      <details key={name} open={fields.length === 1}>
        <summary translate="no">
          {truncate(name)}: <b>{Array.isArray(value) ? formatCounted(value.length, 'element') : '{…}'}</b>
        </summary>
        <Fields fields={listFields(value)} depth={depth + 1} />
      </details>
    );
  });
  return (
    <>
      {rows}
      {fields.length > MAX_FIELDS && <div>{`… and ${fields.length - MAX_FIELDS} more`}</div>}
    </>
  );
}

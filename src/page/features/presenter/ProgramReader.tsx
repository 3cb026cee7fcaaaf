import { splitListing } from '#runs/grader/programs/listing.ts';
import type { ProgramListing } from '#worlds/registry/workshops/programList.prepared.ts';
import styles from './LiveControls.module.css';
import type { ProgramInNotes } from './notesProtocol.ts';

type Props = { readonly author: string; readonly program: ProgramListing; readonly submitted: ProgramInNotes };

/** Each file counts its lines from 1, as a failure does. */
const numberLines = (code: string): string =>
  splitListing(code.trimEnd())
    .flatMap(({ name, lines }) => [
      ...(name === undefined ? [] : ['', name]),
      ...lines.map((line, index) => `${String(index + 1).padStart(3)}  ${line}`),
    ])
    .join('\n');

/** A participant's code and its first failure, as plain text in the notes. */
export function ProgramReader({ author, program, submitted: { code, failure } }: Props) {
  const level = program.levels.find(({ id }) => id === failure?.level);
  return (
    <section className={styles.reader} aria-label={`${author}’s code`}>
      {failure ? (
        <div>
          <strong>{level ? `Fails “${level.title}”` : 'Stops with an error'}</strong>
          <p>{failure.sentence}</p>
        </div>
      ) : (
        <p className={styles.muted}>No failure was reported for this code.</p>
      )}
      {code !== undefined && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it.
        <pre translate="no" tabIndex={0}>
          {numberLines(code)}
        </pre>
      )}
    </section>
  );
}

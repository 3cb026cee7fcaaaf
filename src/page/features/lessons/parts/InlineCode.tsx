import { Fragment } from 'react';
import styles from './InlineCode.module.css';

/** A name in several parts: `--reset-offsets`, `max.poll.records`, or a long one in camel case. */
const COMPOUND_NAME = /(\S*\w[-._]\w\S*|--\S+|\S*[A-Za-z]{24}\S*)/;
const PART = /[^._]+[._]*|[._]+/g;

const splitName = (name: string): string[] => (/[._]/.test(name) ? name.match(PART)! : name.split(/(?=[A-Z][a-z])/));

/** Code in a sentence. A name wraps only if it is longer than a line, and then between its parts. */
export function InlineCode({ children = '' }: { readonly children: string | undefined }) {
  return (
    <code translate="no">
      {children.split(COMPOUND_NAME).map((text, index) =>
        index % 2 === 0 ? (
          text
        ) : (
          <span key={index} className={styles.name}>
            {splitName(text).map((part, position) => (
              <Fragment key={position}>
                {position > 0 && <wbr />}
                {part}
              </Fragment>
            ))}
          </span>
        ),
      )}
    </code>
  );
}

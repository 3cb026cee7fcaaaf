import { Fragment } from 'react';

/** A name with dots or underscores (`max.poll.records`), or in camel case (`maxSurge`, `DeleteMessage`). */
const IDENTIFIER = /\b([A-Za-z][A-Za-z\d]+(?:[._][A-Za-z][A-Za-z\d]+)+|[A-Z]?[a-z]+[A-Z][a-z]\w*)/;

/** Keeps translators away from the API names and configuration keys in a sentence, without changing how they look. */
export function markIdentifiers(text: string) {
  const parts = text.split(IDENTIFIER);
  if (parts.length === 1) return text;
  // One element, so that a flex or grid parent still gets one item.
  return (
    <span>
      {parts.map((part, index) =>
        index % 2 === 1 ? (
          <span key={index} translate="no">
            {part}
          </span>
        ) : (
          part
        ),
      )}
    </span>
  );
}

/** One within an isolated name is text. */
const BACKTICK = /`(?![^\u2068]*\u2069)/;

/** Renders text between backticks as `<code>`. */
export const renderInlineCode = (text: string) =>
  text
    .split(BACKTICK)
    .map((part, index) => (
      <Fragment key={index}>{index % 2 === 1 ? <code translate="no">{part}</code> : markIdentifiers(part)}</Fragment>
    ));

import { type ChangeEvent, useState } from 'react';
import { replaceControlCharacters } from '../sanitizeText.ts';

/** The props of a text field. A lesson can't be saved without some texts, so `fallback` stands in while one is empty. */
export function useRequiredText(text: string, fallback: string, onChange: (text: string) => void) {
  const [isEmptied, setEmptied] = useState(false);
  return {
    value: isEmptied && text === fallback ? '' : text,
    placeholder: fallback,
    onChange({ target: { value } }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) {
      setEmptied(value === '');
      onChange(replaceControlCharacters(value) || fallback);
    },
  };
}

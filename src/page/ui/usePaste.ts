import { useEffect, useEffectEvent } from 'react';
import { isTyping } from './help.ts';

export const toPastedFile = (text: string): File => new File([text], 'pasted.txt');

/** Text goes first, because a spreadsheet also copies a picture of its cells. */
export function toPastedFiles(data: DataTransfer): readonly File[] {
  const text = data.getData('text/plain');
  const files = [...(data.files ?? [])];
  const isFileList = files.some(({ name }) => text.includes(name));
  return text.trim() === '' || isFileList ? files : [toPastedFile(text)];
}

/** Takes what is pasted anywhere but into a field. With `isExclusive`, no other listener gets it. */
export function usePaste(onPaste: (pasted: DataTransfer) => void, { isExclusive = false } = {}): void {
  const handlePaste = useEffectEvent(onPaste);
  useEffect(() => {
    const listener = (event: ClipboardEvent) => {
      const data = event.clipboardData;
      if (!data || isTyping(event.target) || toPastedFiles(data).length === 0) return;
      if (isExclusive) event.stopImmediatePropagation();
      handlePaste(data);
    };
    window.addEventListener('paste', listener, isExclusive);
    return () => window.removeEventListener('paste', listener, isExclusive);
  }, [isExclusive]);
}

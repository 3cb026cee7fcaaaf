import { useEffect, useEffectEvent } from 'react';

/** Takes the files that are dropped anywhere in the window. With `isExclusive`, no other listener gets them. */
export function useFileDrop(onDrop: (dropped: DataTransfer) => void, { isExclusive = false } = {}): void {
  const handleDrop = useEffectEvent(onDrop);
  useEffect(() => {
    const onDrag = (event: DragEvent) => {
      // Dragged text still goes into text fields.
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      if (isExclusive) event.stopImmediatePropagation();
      if (event.type === 'drop' && event.dataTransfer.files.length > 0) handleDrop(event.dataTransfer);
    };
    window.addEventListener('dragover', onDrag, isExclusive);
    window.addEventListener('drop', onDrag, isExclusive);
    return () => {
      window.removeEventListener('dragover', onDrag, isExclusive);
      window.removeEventListener('drop', onDrag, isExclusive);
    };
  }, [isExclusive]);
}

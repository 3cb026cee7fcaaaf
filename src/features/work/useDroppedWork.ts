import { useEffect } from 'react';
import { openWorkFile } from './lazyWork.ts';

/** For a page that takes no other file. It leaves source files to the editor. */
export function useDroppedWork(): void {
  useEffect(() => {
    function onDrag(event: DragEvent): void {
      if (!event.dataTransfer?.types.includes('Files')) return;
      const file = event.dataTransfer.files[0];
      const isInEditor = event.defaultPrevented && !/\.(?:json|html?)$/i.test(file?.name ?? '');
      event.preventDefault();
      if (event.type === 'drop' && file !== undefined && !isInEditor) void openWorkFile(file);
    }
    window.addEventListener('dragover', onDrag);
    window.addEventListener('drop', onDrag);
    return () => {
      window.removeEventListener('dragover', onDrag);
      window.removeEventListener('drop', onDrag);
    };
  }, []);
}

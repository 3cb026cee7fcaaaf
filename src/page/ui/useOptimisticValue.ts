import { useState } from 'react';
import { runOrDefer } from './deferredUpdates.ts';

/** For a controlled input: shows the entered value while its owner's update is deferred. React would show the old one. */
export function useOptimisticValue<Value>(value: Value, onChange: ((value: Value) => void) | undefined) {
  const [entered, setEntered] = useState<Value>();
  function change(next: Value): void {
    onChange?.(next);
    setEntered(next);
    runOrDefer(() => setEntered(undefined));
  }
  return [entered ?? value, change] as const;
}

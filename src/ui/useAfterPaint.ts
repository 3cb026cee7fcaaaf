import { useLayoutEffect, useState } from 'react';
import { afterPaint } from './afterPaint.ts';

/** False until the component's first paint. Lets a click get immediate feedback before expensive content renders. */
export function useAfterPaint(): boolean {
  const [isPainted, setPainted] = useState(false);
  useLayoutEffect(() => afterPaint(() => setPainted(true)), []);
  return isPainted;
}

import { useLayoutEffect, useState } from 'react';
import { afterPaint } from './afterPaint.ts';

/** False until the browser has painted this component once. So a press is answered at once, and what takes long follows. */
export function useAfterPaint(): boolean {
  const [isPainted, setPainted] = useState(false);
  useLayoutEffect(() => afterPaint(() => setPainted(true)), []);
  return isPainted;
}

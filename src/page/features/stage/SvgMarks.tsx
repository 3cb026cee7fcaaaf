import { memo, useLayoutEffect, useRef } from 'react';
import type { Mark } from '#engine/scene/scene.ts';
import { reconcileMarks } from './reconcileMarks.ts';

/** Renders marks as SVG elements, outside React's reconciliation. */
export const SvgMarks = memo(function SvgMarks({ marks }: { readonly marks: readonly Mark[] }) {
  const group = useRef<SVGGElement>(null);
  useLayoutEffect(() => reconcileMarks(group.current!, marks), [marks]);
  return <g ref={group} />;
});

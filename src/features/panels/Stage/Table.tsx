import { memo, useDeferredValue, useRef } from 'react';
import type { SceneNode } from '../../../scene/scene.ts';
import { VisuallyHidden } from '../../../ui/index.ts';
import { useSession } from '../useSession.ts';

/** While playing, the table is written anew this often; nobody reads it faster, and browsers take long to lay out a large one. */
const EVERY_MS = 2_000;

/** The stage in words, for those who don't see it. */
export function Table({ nodes }: { readonly nodes: readonly SceneNode[] }) {
  const isPlaying = useSession((state) => state.playing);
  const kept = useRef({ nodes, atMs: 0 });
  const nowMs = performance.now();
  if (!isPlaying || nowMs - kept.current.atMs > EVERY_MS) kept.current = { nodes, atMs: nowMs };
  // A press that pauses the run is answered first.
  return <Written nodes={useDeferredValue(kept.current.nodes)} />;
}

const Written = memo(function Written({ nodes }: { readonly nodes: readonly SceneNode[] }) {
  return (
    <VisuallyHidden>
      <table>
        <caption>Who is doing what</caption>
        <thead>
          <tr>
            <th scope="col">Node</th>
            <th scope="col">State</th>
            <th scope="col">Holds</th>
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ address, name, state, holds }) => (
            <tr key={address}>
              <th scope="row">{name}</th>
              <td>{state}</td>
              <td>{holds === '' ? 'nothing' : holds}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </VisuallyHidden>
  );
});

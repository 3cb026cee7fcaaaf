import { memo, useRef } from 'react';
import { spellOut } from '#common/format/spoken.ts';
import type { DescribedProcess } from '#engine/scene/scene.ts';
import { VisuallyHidden } from '../../ui/index.ts';
import { useSession } from '../session/useSession.ts';

/** Update interval during playback. Nobody reads faster, and laying out a large table is slow. */
const UPDATE_INTERVAL_MS = 2_000;

type Props = { readonly nodes: readonly DescribedProcess[]; readonly notices: readonly string[] };

/** The stage as a visually hidden table, for screen readers. */
export function AccessibleNodeTable({ nodes, notices }: Props) {
  const isPlaying = useSession((state) => state.playing);
  const throttled = useRef({ nodes, notices, atMs: 0 });
  const nowMs = performance.now();
  if (!isPlaying || nowMs - throttled.current.atMs > UPDATE_INTERVAL_MS)
    throttled.current = { nodes, notices, atMs: nowMs };
  return <NodeRows nodes={throttled.current.nodes} notices={throttled.current.notices} />;
}

const NodeRows = memo(function NodeRows({ nodes, notices }: Props) {
  return (
    <VisuallyHidden>
      {notices.length > 0 && <p>{`${notices.join('. ')}.`}</p>}
      <table>
        <caption>Who is doing what</caption>
        <thead>
          <tr>
            <th scope="col">Process</th>
            <th scope="col">State</th>
            <th scope="col">What it holds</th>
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ address, name, state, holds }) => (
            <tr key={address}>
              <th scope="row">{name}</th>
              <td>{spellOut(state)}</td>
              <td>{holds}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </VisuallyHidden>
  );
});

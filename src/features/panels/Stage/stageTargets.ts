import type { SessionState } from '../../../playback/types.ts';
import { distanceToEdge } from '../../../scene/cuts.ts';
import { hitTest } from '../../../scene/hitTest.ts';
import { distance, type Point } from '../../../scene/parts/box.ts';
import { findToolTarget } from '../../../scene/toolTargets.ts';
import { getSpritePosition } from '../../../scene/traffic.ts';
import type { Address } from '../../../simulation/kernel/types.ts';
import type { Tool } from '../tools.ts';
import type { SceneController } from './sceneController.ts';

export type StageTarget =
  | { readonly kind: 'process'; readonly address: Address }
  | { readonly kind: 'link'; readonly from: Address; readonly to: Address }
  | { readonly kind: 'message'; readonly id: number; readonly jobId?: number | undefined }
  | { readonly kind: 'job'; readonly id: number };

/** How far from a message or a job a click still counts, in pixels. */
const REACH_PX = { mouse: 8, touch: 22 };

export type PointerKind = keyof typeof REACH_PX;

/** What a tool or the context menu finds at a point. Only Inspect finds jobs, and for a fault a message counts as its link. */
export function findStageTarget(
  { frame, viewMicros }: SessionState,
  controller: SceneController,
  point: Point,
  pointer: PointerKind,
  purpose: Tool | 'menu',
): StageTarget | undefined {
  const scene = controller.picture();
  const found = findToolTarget(scene.nodes, controller.getLinks(), point, pointer);
  const beneath: StageTarget | undefined =
    found?.kind === 'link' ? { kind: 'link', from: found.link.from, to: found.link.to } : found;
  const isFault = purpose !== 'inspect' && purpose !== 'menu';
  // A passing message must not intercept a click that was aimed at a process.
  if (isFault && beneath?.kind === 'process') return beneath;
  const hit = hitTest(scene, viewMicros, point, isFault ? 0 : REACH_PX[pointer]);
  if (hit?.kind === 'item' && purpose === 'inspect') return { kind: 'job', id: hit.id };
  const flight = hit?.kind === 'message' ? frame.view.inFlight().find(({ id }) => id === hit.id) : undefined;
  if (flight === undefined) return beneath;
  const { id, from, to } = flight;
  const sprite = scene.sprites.find(({ messageId, kind }) => messageId === id && kind === 'message')!;
  if (!isFault) return { kind: 'message', id, jobId: sprite.jobId };
  // A job's card is wide enough to cover the neighbouring link, so whichever is nearer wins.
  const toMessagePx = distance(point, getSpritePosition(sprite, viewMicros) ?? point);
  const isLinkNearer = found?.kind === 'link' && distanceToEdge(point, found.link.edge) < toMessagePx;
  return isLinkNearer ? beneath : { kind: 'link', from, to };
}

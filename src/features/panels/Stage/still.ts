import { recentDropsOf } from '../../../playback/folds.ts';
import type { Frame } from '../../../playback/types.ts';
import {
  buildScene,
  layoutScene,
  type SceneDescription,
  type SceneLayout,
  type SceneOptions,
} from '../../../scene/buildScene.ts';
import type { Size } from '../../../scene/parts/box.ts';
import type { Mark, Sprite } from '../../../scene/scene.ts';
import { brokenMarksOf, marksOf } from './faces.ts';
import { gaugeAt } from './gauge.ts';
import { standOf } from './motion.ts';

/** A moment of a run as marks alone: also what the stage draws on its canvas, because it moves. */
export function stillOf(
  stage: SceneDescription,
  frame: Frame,
  size: Size,
): { readonly plan: SceneLayout; readonly marks: readonly Mark[] } {
  const { atMicros } = frame;
  const options: SceneOptions = { drops: recentDropsOf(frame), fold: (id) => frame.fold(id) };
  const plan = layoutScene(stage, frame.view, options, { size, unit: 1, insets: { top: 0, bottom: 0 } });
  const picture = buildScene(stage, plan, frame.view, atMicros, options);
  const all = [...picture.furniture, ...picture.nodes];
  const marks = [
    ...picture.ground,
    ...all.flatMap((one) => one.marks),
    ...all.flatMap((one) => one.gauges.map((gauge) => gaugeAt(gauge, atMicros))),
    ...picture.travellers.flatMap((traveller) => travellerAt(traveller, atMicros)),
  ];
  return { plan, marks };
}

function travellerAt(traveller: Sprite, atMicros: number): readonly Mark[] {
  const stand = standOf(traveller, atMicros);
  if (stand === undefined) return [];
  const { face, kind } = traveller;
  const marks = kind === 'lost' ? brokenMarksOf(face, 1) : marksOf(face, 1, false);
  const transform = `translate(${Math.round(stand.x)} ${Math.round(stand.y)})`;
  return [{ tag: 'g', attributes: { transform, opacity: stand.opacity }, marks }];
}

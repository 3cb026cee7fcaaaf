import type { Session } from '../../../playback/session.ts';
import type { SceneDescription } from '../../../scene/buildScene.ts';
import type { Size } from '../../../scene/parts/box.ts';
import type { SceneNode } from '../../../scene/scene.ts';
import { createCanvas } from './canvas.ts';
import { createDrawing } from './drawing.ts';
import { paint, type Resolve } from './paint.ts';
import { createShow } from './show.ts';

/** One run of a film, with its stage. */
export type Pane = {
  /** `light`: how bright those are whom the remark doesn't mean. */
  draw(brush: CanvasRenderingContext2D, light: number): void;
};

/** Where two runs stand side by side, each has its name above it. */
const HEAD_PX = 34;
const MARGIN_PX = 16;
/** Signs may stand a little above whom they belong to. */
const EDGE_PX = 10;

export function createPane(
  session: Session,
  stage: SceneDescription,
  { size, ratio }: { readonly size: Size; readonly ratio: number },
  resolve: Resolve,
  clock: () => number,
): Pane {
  const { scenario, side, world } = session.getState();
  const label = scenario.compare?.[side].label;
  const top = label === undefined ? 0 : HEAD_PX;
  const room = { width: size.width, height: size.height - top };
  const show = createShow(session, stage, { size: room, unit: 1, insets: { top: EDGE_PX, bottom: 0 } });
  const moving = document.createElement('canvas');
  const pen = createCanvas({ tell: createDrawing(moving, { clock }) }, resolve, () => ratio);
  let adopted: unknown;

  function drawHead(brush: CanvasRenderingContext2D): void {
    const { frame } = session.getState();
    const words = resolve('var(--font-words)');
    brush.fillStyle = resolve('var(--line)');
    if (side === 'second') brush.fillRect(0, 0, 1, size.height);
    brush.fillStyle = resolve('var(--ink)');
    brush.font = `650 18px ${words}`;
    brush.textAlign = 'left';
    brush.fillText(label ?? '', MARGIN_PX, HEAD_PX - 9);
    const taken = brush.measureText(label ?? '').width;
    brush.font = `550 16px ${words}`;
    brush.textAlign = 'right';
    const headline = world.headline(scenario.headline ?? '', frame.figures, true);
    if (brush.measureText(headline).width < size.width - taken - 3 * MARGIN_PX)
      brush.fillText(headline, size.width - MARGIN_PX, HEAD_PX - 9);
  }

  return {
    draw(brush, light) {
      const { viewMicros, playing, meant } = session.getState();
      show.renew();
      const picture = show.picture();
      if (picture !== adopted) pen.adopt(picture);
      adopted = picture;
      pen.draw({ viewMicros, inSteps: false, isMoving: playing, areMoving: false });
      if (label !== undefined) drawHead(brush);
      brush.translate(0, top);
      const lit = picture.nodes.filter(({ address }) => meant.includes(address));
      const rest = lit.length === 0 ? 1 : light;
      const drawMoving = () => brush.drawImage(moving, 0, 0, room.width, room.height);
      brush.globalAlpha = rest;
      paint(brush, picture.ground, resolve);
      for (const { marks } of picture.furniture) paint(brush, marks, resolve);
      for (const node of picture.nodes) {
        brush.globalAlpha = lit.includes(node) ? 1 : rest;
        paint(brush, node.marks, resolve);
      }
      brush.globalAlpha = rest;
      drawMoving();
      brush.globalAlpha = 1;
      for (const node of lit) {
        const ring = ringOf(node, picture.unit);
        brush.save();
        brush.clip(ring);
        drawMoving();
        brush.restore();
        brush.save();
        brush.strokeStyle = resolve('var(--accent)');
        brush.shadowColor = brush.strokeStyle;
        brush.shadowBlur = 5 * ratio;
        brush.lineWidth = 3 * picture.unit;
        brush.stroke(ring);
        brush.restore();
      }
    },
  };
}

/** Round whoever is meant, as on the page (`NodeMark.tsx`). */
function ringOf({ body, isRound }: SceneNode, unit: number): Path2D {
  const grow = 4 * unit;
  const [width, height] = [body.width + 2 * grow, body.height + 2 * grow];
  const ring = new Path2D();
  ring.roundRect(body.x - grow, body.y - grow, width, height, isRound ? Math.min(width, height) / 2 : 12 * unit);
  return ring;
}

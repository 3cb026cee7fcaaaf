import type { SceneDescription } from '#engine/scene/buildScene.ts';
import type { Size } from '#engine/scene/parts/box.ts';
import type { SceneNode } from '#engine/scene/scene.ts';
import type { Session } from '#runs/playback/session.ts';
import { createCanvasRenderer } from './drawing.ts';
import { paintMarks, type StyleResolver } from './paintMarks.ts';
import { createRendererClient } from './rendererClient.ts';
import { createSceneController } from './sceneController.ts';

/** The stage of one run in a clip. A comparison may have two. */
export type ClipPane = {
  /** `dimmedOpacity`: the opacity of everything that the remark does not refer to. */
  draw(ctx: CanvasRenderingContext2D, dimmedOpacity: number): void;
};

/** Top padding, because labels may extend slightly above their node. */
const TOP_INSET_PX = 10;

export function createClipPane(
  session: Session,
  stage: SceneDescription,
  { size, ratio }: { readonly size: Size; readonly ratio: number },
  resolve: StyleResolver,
  clock: () => number,
): ClipPane {
  const viewport = { size, unit: 1, insets: { top: TOP_INSET_PX, bottom: 0 } };
  const controller = createSceneController(session, stage, viewport, undefined, clock);
  const spriteCanvas = document.createElement('canvas');
  const client = createRendererClient({ send: createCanvasRenderer(spriteCanvas, { clock }) }, resolve, () => ratio);
  let sentScene: unknown;

  return {
    draw(ctx, dimmedOpacity) {
      const { viewMicros, playing, highlightedAddresses } = session.getState();
      controller.renew();
      const scene = controller.picture();
      if (scene !== sentScene) client.adopt(scene);
      sentScene = scene;
      client.draw({ viewMicros, isStepped: false, isMoving: playing, areNodesMoving: false });
      const highlighted = scene.nodes.filter(({ address }) => highlightedAddresses.includes(address));
      const otherOpacity = highlighted.length === 0 ? 1 : dimmedOpacity;
      const drawSprites = () => ctx.drawImage(spriteCanvas, 0, 0, size.width, size.height);
      ctx.globalAlpha = otherOpacity;
      paintMarks(ctx, scene.background, resolve);
      for (const { marks } of scene.staticObjects) paintMarks(ctx, marks, resolve);
      for (const node of scene.nodes) {
        ctx.globalAlpha = highlighted.includes(node) ? 1 : otherOpacity;
        paintMarks(ctx, node.marks, resolve);
      }
      ctx.globalAlpha = otherOpacity;
      drawSprites();
      ctx.globalAlpha = 1;
      for (const node of highlighted) {
        const ring = createHighlightRing(node, scene.unit);
        ctx.save();
        ctx.clip(ring);
        drawSprites();
        ctx.restore();
        ctx.save();
        ctx.strokeStyle = resolve('var(--accent)');
        ctx.shadowColor = ctx.strokeStyle;
        ctx.shadowBlur = 5 * ratio;
        ctx.lineWidth = 3 * scene.unit;
        ctx.stroke(ring);
        ctx.restore();
      }
    },
  };
}

/** The highlight ring around a node. Matches the one in `StageNode.tsx`. */
function createHighlightRing({ body, isRound }: SceneNode, unit: number): Path2D {
  const outset = 4 * unit;
  const [width, height] = [body.width + 2 * outset, body.height + 2 * outset];
  const ring = new Path2D();
  ring.roundRect(body.x - outset, body.y - outset, width, height, isRound ? Math.min(width, height) / 2 : 12 * unit);
  return ring;
}
